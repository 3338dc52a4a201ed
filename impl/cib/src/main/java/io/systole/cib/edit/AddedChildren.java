package io.systole.cib.edit;

import com.google.common.collect.Iterables;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The children that an edit adds to an element, indexed for fast lookup. */
final class AddedChildren {

  private final List<Element> children = new ArrayList<>();

  /** Maps a tag and id to the index of the first such child. The id "" stands for any id. */
  private final Map<Key, Integer> places = new LinkedHashMap<>();

  private record Key(String name, String id) {}

  void add(Element child) {
    places.putIfAbsent(new Key(child.name(), child.id()), children.size());
    places.putIfAbsent(new Key(child.name(), ""), children.size());
    children.add(child);
  }

  /** Finds the first child with the element's tag, and with its id if it has one; -1 if none. */
  int indexOf(Element key) {
    return places.getOrDefault(new Key(key.name(), key.id()), -1);
  }

  Element get(int index) {
    return children.get(index);
  }

  void set(int index, Element child) {
    children.set(index, child);
  }

  Element behind(Element parent) {
    return children.isEmpty()
        ? parent
        : parent.withChildren(Iterables.concat(parent.children(), children));
  }
}
