package io.systole.kernel;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Copies of sorted collections with one element added, replaced or removed. */
public final class SortedCollections {

  private SortedCollections() {}

  public static <K extends Comparable<K>, V> ImmutableSortedMap<K, V> with(
      ImmutableSortedMap<K, V> map, K key, V value) {
    if (map.isEmpty() || (map.size() == 1 && map.containsKey(key))) {
      return ImmutableSortedMap.of(key, value);
    }
    TreeMap<K, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return ImmutableSortedMap.copyOfSorted(copy);
  }

  public static <K extends Comparable<K>, V> ImmutableSortedMap<K, V> without(
      ImmutableSortedMap<K, V> map, K key) {
    if (!map.containsKey(key)) {
      return map;
    }
    TreeMap<K, V> copy = new TreeMap<>(map);
    copy.remove(key);
    return ImmutableSortedMap.copyOfSorted(copy);
  }

  public static <T extends Comparable<T>> ImmutableSortedSet<T> with(
      ImmutableSortedSet<T> set, T one) {
    return ImmutableSortedSet.<T>naturalOrder().addAll(set).add(one).build();
  }

  public static <T extends Comparable<T>> ImmutableSortedSet<T> without(
      ImmutableSortedSet<T> set, T one) {
    return only(set, t -> !t.equals(one));
  }

  public static <T extends Comparable<T>> ImmutableSortedSet<T> only(
      ImmutableSortedSet<T> set, Predicate<T> wanted) {
    return set.stream()
        .filter(wanted)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }
}
