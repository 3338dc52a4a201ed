package io.systole.kernel;

import com.google.common.base.CharMatcher;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Optional;

/**
 * Identifies a view. Different views have different ids, even in different partitions. An id has a
 * counter, which grows from view to view while the daemon stays in its process group.
 *
 * @param number the low 63 bits of the counter
 * @param creator the node that formed the view; it differs between partitions
 * @param era the counter's higher bits, needed only for Corosync's 64-bit ring numbers
 */
public record ViewId(long number, NodeName creator, @OmittedIfEmpty long era)
    implements Comparable<ViewId> {

  private static final Comparator<ViewId> ORDER =
      Comparator.comparingLong(ViewId::era)
          .thenComparingLong(ViewId::number)
          .thenComparing(ViewId::creator);

  private static final int NUMBER_BITS = Long.SIZE - 1;

  /** The most decimal digits of a parsed counter, which must fit in two 63-bit halves. */
  private static final int MAX_DIGITS = 37;

  /** Creates the id of a view whose sequence number fits in a {@code long}. */
  public ViewId(long number, NodeName creator) {
    this(number, creator, 0);
  }

  /** Parses the output of {@link #digits}; empty if the text is not such a number. */
  public static Optional<ViewId> parse(String digits, NodeName creator) {
    if (digits.isEmpty()
        || digits.length() > MAX_DIGITS
        || !CharMatcher.inRange('0', '9').matchesAllOf(digits)) {
      return Optional.empty();
    }
    BigInteger whole = new BigInteger(digits);
    return Optional.of(
        new ViewId(
            whole.longValue() & Long.MAX_VALUE,
            creator,
            whole.shiftRight(NUMBER_BITS).longValue()));
  }

  /** The view's whole counter in decimal digits: {@code era * 2^63 + number}. */
  public String digits() {
    return era == 0
        ? Long.toString(number)
        : BigInteger.valueOf(era).shiftLeft(NUMBER_BITS).add(BigInteger.valueOf(number)).toString();
  }

  @Override
  public int compareTo(ViewId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return digits() + "@" + creator;
  }
}
