package io.systole.coordination.store;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The revisions at which the store's history of changes begins.
 *
 * @param common the revision before which no key can be read
 * @param later the first revision of each application whose history begins after {@code common}
 */
public record OldestKeptRevisions(long common, TreePMap<ByteString, Long> later) {
  /**
   * The most applications whose history may begin at a revision of their own. Beyond this limit,
   * the history of all applications is cut at the median of those revisions.
   */
  private static final int MAX_LATER = 256;

  static OldestKeptRevisions at(long common) {
    return new OldestKeptRevisions(common, TreePMap.empty(KeyRange.ORDER));
  }

  /** The oldest revision that can still be read for the keys of every application. */
  long latest() {
    return later.values().stream().reduce(common, Math::max);
  }

  long of(KeyRange range, ApplicationPrefixes applications) {
    if (later.isEmpty()) {
      return common;
    }
    ByteString first = applications.of(range.from());
    int certain = range.isBelow(first) ? first.size() : 0;
    long start = common;
    for (Map.Entry<ByteString, Long> one : later.entrySet()) {
      // An application is a key prefix, and a key belongs to the longest matching prefix. So skip
      // shorter prefixes: if the range lies within the application /a/b/, no key belongs to /a/.
      if (one.getKey().size() >= certain && range.meets(one.getKey())) {
        start = Math.max(start, one.getValue());
      }
    }
    return start;
  }

  OldestKeptRevisions from(long revision) {
    if (revision <= common) {
      return this;
    }
    return new OldestKeptRevisions(
        revision, later.minusAll(Maps.filterValues(later, start -> start <= revision).keySet()));
  }

  OldestKeptRevisions from(long revision, ByteString application) {
    if (revision <= later.getOrDefault(application, common)) {
      return this;
    }
    OldestKeptRevisions next = new OldestKeptRevisions(common, later.plus(application, revision));
    return next.later.size() <= MAX_LATER
        ? next
        : next.from(ImmutableList.sortedCopyOf(next.later.values()).get(MAX_LATER / 2));
  }
}
