package io.systole.kernel;

import com.google.common.base.CharMatcher;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Optional;

/**
 * Identifies a view. Different views have different ids, even on opposite sides of a partition.
 *
 * @param number the low 63 bits of a counter that grows from view to view, as long as the daemon
 *     stays in its group
 * @param creator the node that formed the view, which distinguishes the sides of a partition
 * @param era the counter's higher bits. Only Corosync's 64-bit ring sequence can need them
 */
public record ViewId(long number, NodeName creator, @OmittedIfEmpty long era)
    implements Comparable<ViewId> {

  private static final Comparator<ViewId> ORDER =
      Comparator.comparingLong(ViewId::era)
          .thenComparingLong(ViewId::number)
          .thenComparing(ViewId::creator);

  private static final int NUMBER_BITS = Long.SIZE - 1;

  /** The most digits for which {@code era * 2^63 + number} is sure to fit in two longs. */
  private static final int MAX_DIGITS = 37;

  /** An id whose number has never overflowed, so that its {@code era} is 0. */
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
