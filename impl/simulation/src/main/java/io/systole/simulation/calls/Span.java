package io.systole.simulation.calls;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A stretch of time, with both ends. */
public record Span(long from, long until) {

  /** The end of something that has not ended. */
  public static final long OPEN = Long.MAX_VALUE / 4;

  public static Span at(long moment) {
    return new Span(moment, moment);
  }

  public boolean isOpen() {
    return until >= OPEN;
  }

  long length() {
    return until - from;
  }

  boolean contains(long moment) {
    return from <= moment && moment <= until;
  }

  boolean overlaps(Span other) {
    return from <= other.until && other.from <= until;
  }

  Span widened(long before, long after) {
    return new Span(from - before, until + after);
  }

  Span cutAt(long end) {
    return new Span(from, Math.min(until, end));
  }

  /** The first part that is longer than {@code least} and that none of the others covers. */
  Optional<Span> firstGap(Stream<Span> others, long least) {
    long free = from;
    for (Span other :
        others.filter(this::overlaps).sorted(Comparator.comparingLong(Span::from)).toList()) {
      if (other.from - free > least) {
        return Optional.of(new Span(free, other.from));
      }
      free = Math.max(free, other.until);
    }
    return until - free > least ? Optional.of(new Span(free, until)) : Optional.empty();
  }

  /** A moment in seconds, as stories print it. */
  public static String seconds(long moment) {
    return String.format(Locale.ROOT, "%.3f", moment / 1000.0);
  }

  @Override
  public String toString() {
    return "from " + seconds(from) + (isOpen() ? " on" : " to " + seconds(until));
  }
}
