package io.systole.cib.edit;

import com.google.common.collect.Iterables;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Children that an edit adds to an element, found as quickly as those that are there. */
final class AddedChildren {

  private final List<Element> children = new ArrayList<>();

  /** The first of each name and id, and the first of each name, whose id is empty here. */
  private final Map<Key, Integer> places = new LinkedHashMap<>();

  private record Key(String name, String id) {}

  void add(Element child) {
    places.putIfAbsent(new Key(child.name(), child.id()), children.size());
    places.putIfAbsent(new Key(child.name(), ""), children.size());
    children.add(child);
  }

  /** The first that {@code key} meets, or -1; see {@link CibTree#meets}. */
  int indexOf(Element key) {
    return places.getOrDefault(new Key(key.name(), key.id()), -1);
  }

  Element get(int index) {
    return children.get(index);
  }

  void set(int index, Element child) {
    children.set(index, child);
  }

  /** An element with these after its own children. */
  Element behind(Element parent) {
    return children.isEmpty()
        ? parent
        : parent.withChildren(Iterables.concat(parent.children(), children));
  }
}
