package io.systole.protocol.attributes;

import java.util.Comparator;

/**
 * How many of a node's changes have been applied: all up to {@code sequence} of this incarnation.
 *
 * @param incarnation identifies the sending process; a later process has a greater number
 * @param sequence the number of the change, starting at 1
 */
public record ChangeSequenceNumber(long incarnation, long sequence)
    implements Comparable<ChangeSequenceNumber> {

  /** The mark of a node from which no change has been applied yet. */
  static final ChangeSequenceNumber NONE = new ChangeSequenceNumber(Long.MIN_VALUE, 0);

  private static final Comparator<ChangeSequenceNumber> ORDER =
      Comparator.comparingLong(ChangeSequenceNumber::incarnation)
          .thenComparingLong(ChangeSequenceNumber::sequence);

  @Override
  public int compareTo(ChangeSequenceNumber other) {
    return ORDER.compare(this, other);
  }

  /**
   * Whether {@code change} is the next to be applied. A gap means that changes were lost at a view
   * change; the sender repeats all its pending changes in the next view.
   */
  boolean isFollowedBy(ChangeSequenceNumber change) {
    return change.incarnation == incarnation
        ? change.sequence == sequence + 1
        : change.incarnation > incarnation && change.sequence == 1;
  }

  ChangeSequenceNumber merge(ChangeSequenceNumber other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
