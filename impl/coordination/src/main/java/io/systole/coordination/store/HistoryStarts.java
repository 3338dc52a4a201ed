package io.systole.coordination.store;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The revisions at which the history begins.
 *
 * @param common the revision before which no key can be read
 * @param later the start revisions of the applications whose history begins after {@code common}
 */
public record HistoryStarts(long common, TreePMap<ByteString, Long> later) {
  /** The limit of {@code later}. Beyond it, {@code common} rises to their median revision. */
  private static final int MAX_LATER = 256;

  static HistoryStarts at(long common) {
    return new HistoryStarts(common, TreePMap.empty(KeyRange.ORDER));
  }

  /** The latest start of any application's history. From there on, no history is missing. */
  long latest() {
    return later.values().stream().reduce(common, Math::max);
  }

  long of(KeyRange range, Applications applications) {
    if (later.isEmpty()) {
      return common;
    }
    ByteString first = applications.of(range.from());
    int certain = range.isBelow(first) ? first.size() : 0;
    long start = common;
    for (Map.Entry<ByteString, Long> one : later.entrySet()) {
      // Skip prefixes shorter than that of the range's application: they own none of its keys.
      if (one.getKey().size() >= certain && range.meets(one.getKey())) {
        start = Math.max(start, one.getValue());
      }
    }
    return start;
  }

  HistoryStarts from(long revision) {
    if (revision <= common) {
      return this;
    }
    return new HistoryStarts(
        revision, later.minusAll(Maps.filterValues(later, start -> start <= revision).keySet()));
  }

  HistoryStarts from(long revision, ByteString application) {
    if (revision <= later.getOrDefault(application, common)) {
      return this;
    }
    HistoryStarts next = new HistoryStarts(common, later.plus(application, revision));
    return next.later.size() <= MAX_LATER
        ? next
        : next.from(ImmutableList.sortedCopyOf(next.later.values()).get(MAX_LATER / 2));
  }
}
