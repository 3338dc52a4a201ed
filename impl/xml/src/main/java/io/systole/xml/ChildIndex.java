package io.systole.xml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An index of an element's children by name and id. */
final class ChildIndex {

  /**
   * Maps name and id to the child's position. If several children share both, the value is the
   * bitwise complement of the first position, and so is negative.
   */
  private final Map<Key, Integer> places = new LinkedHashMap<>();

  private record Key(String name, String id) {}

  ChildIndex(List<Element> children) {
    for (int i = 0; i < children.size(); i++) {
      Element child = children.get(i);
      places.merge(new Key(child.name(), child.id()), i, (first, _) -> first < 0 ? first : ~first);
    }
  }

  /** Whether two lists of children match in names and ids, so that they can share an index. */
  @SuppressWarnings("ReferenceEquality") // most are the very same, and need no look at their id
  static boolean alike(List<Element> some, List<Element> others) {
    if (some.size() != others.size()) {
      return false;
    }
    for (int i = 0; i < some.size(); i++) {
      Element one = some.get(i);
      Element other = others.get(i);
      if (one != other && !(one.is(other.name()) && one.id().equals(other.id()))) {
        return false;
      }
    }
    return true;
  }

  /** The index of the first child with this name and id, or -1. */
  int of(String name, String id) {
    Integer place = places.get(new Key(name, id));
    return place == null ? -1 : place < 0 ? ~place : place;
  }

  /** The index of the only child with this name and id; -1 if there is none or more than one. */
  int ofOnly(String name, String id) {
    Integer place = places.get(new Key(name, id));
    return place == null || place < 0 ? -1 : place;
  }
}
