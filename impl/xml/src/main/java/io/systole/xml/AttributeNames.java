package io.systole.xml;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names of an element's attributes, in order. A document has few distinct lists of names, so
 * its elements share these objects and store only their own values.
 */
final class AttributeNames {

  static final AttributeNames NONE = new AttributeNames(new String[0], new int[0]);

  /** Up to this many names, a linear search is as fast as hashing. */
  private static final int FEW = 4;

  /** A cache of recently built name lists, by hash. Threads may overwrite each other's entries. */
  private static final @Nullable AttributeNames[] RECENT = new AttributeNames[256];

  private final String[] names;

  /**
   * A hash table for finding a name; empty if a linear search is used. Each slot holds 1 plus the
   * name's index in {@code names}. The value 0 marks a free slot.
   */
  private final int[] table;

  private AttributeNames(String[] names, int[] table) {
    this.names = names;
    this.table = table;
  }

  /** Wraps the attribute names of one element, without copying the array. */
  static AttributeNames of(String[] names) {
    return names.length == 0 ? NONE : new AttributeNames(names, NONE.table);
  }

  /** Wraps the array's first {@code count} entries, or reuses an equal list from the cache. */
  static AttributeNames recent(String[] names, int count) {
    int hash = 0;
    for (int i = 0; i < count; i++) {
      hash = 31 * hash + names[i].hashCode();
    }
    int place = (hash ^ (hash >>> 16)) & (RECENT.length - 1);
    AttributeNames known = RECENT[place];
    if (known == null || !Arrays.equals(known.names, 0, known.size(), names, 0, count)) {
      known = of(Arrays.copyOf(names, count));
      RECENT[place] = known;
    }
    return known;
  }

  /** Builds a list that many elements will share, with a hash table if the list is long. */
  static AttributeNames shared(List<String> names) {
    String[] copy = names.toArray(new String[0]);
    return copy.length <= FEW ? of(copy) : new AttributeNames(copy, table(copy));
  }

  private static int[] table(String[] names) {
    int[] table = new int[Integer.highestOneBit(names.length) * 4];
    for (int i = 0; i < names.length; i++) {
      int place = names[i].hashCode() & (table.length - 1);
      while (table[place] != 0) {
        place = (place + 1) & (table.length - 1);
      }
      table[place] = i + 1;
    }
    return table;
  }

  int size() {
    return names.length;
  }

  String get(int index) {
    return names[index];
  }

  String[] toArray() {
    return names.clone();
  }

  int indexOf(String name) {
    if (table.length > 0) {
      return hashed(name);
    }
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private int hashed(String name) {
    int mask = table.length - 1;
    int place = name.hashCode() & mask;
    while (table[place] != 0) {
      int index = table[place] - 1;
      if (names[index].equals(name)) {
        return index;
      }
      place = (place + 1) & mask;
    }
    return -1;
  }
}
