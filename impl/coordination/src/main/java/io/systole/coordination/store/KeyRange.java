package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The keys from {@code from} up to, but not including, {@code end}.
 *
 * @param end the upper bound; empty for the single key {@code from}, and one zero byte for no bound
 */
public record KeyRange(ByteString from, ByteString end) {
  static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  public static KeyRange of(ByteString key) {
    return new KeyRange(key, ByteString.EMPTY);
  }

  public static KeyRange prefix(ByteString prefix) {
    byte[] end = prefix.toByteArray();
    for (int last = end.length - 1; last >= 0; last--) {
      if (++end[last] != 0) {
        return new KeyRange(prefix, ByteString.copyFrom(end, 0, last + 1));
      }
    }
    return new KeyRange(prefix.isEmpty() ? ZERO : prefix, ZERO);
  }

  public boolean contains(ByteString key) {
    return end.isEmpty()
        ? key.equals(from)
        : ORDER.compare(from, key) <= 0 && (end.equals(ZERO) || ORDER.compare(key, end) < 0);
  }

  /** Whether all keys of this range begin with {@code prefix}. */
  public boolean isBelow(ByteString prefix) {
    ByteString limit = prefix(prefix).end;
    return from.startsWith(prefix)
        && (limit.equals(ZERO) || (!end.equals(ZERO) && ORDER.compare(end, limit) <= 0));
  }

  public boolean isEmpty() {
    return !contains(from);
  }

  boolean meets(ByteString prefix) {
    return from.startsWith(prefix) || contains(prefix);
  }

  Collection<KeyValue> in(TreePMap<ByteString, KeyValue> keys) {
    return end.isEmpty()
        ? Optional.ofNullable(keys.get(from)).stream().toList()
        : part(keys).values();
  }

  <V> TreePMap<ByteString, V> part(TreePMap<ByteString, V> all) {
    if (end.isEmpty()) {
      V one = all.get(from);
      return one == null ? TreePMap.empty(ORDER) : TreePMap.singleton(ORDER, from, one);
    }
    if (isEmpty()) {
      return TreePMap.empty(ORDER);
    }
    return end.equals(ZERO) ? all.tailMap(from) : all.subMap(from, end);
  }
}
