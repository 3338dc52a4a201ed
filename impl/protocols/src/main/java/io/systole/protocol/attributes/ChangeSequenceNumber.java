package io.systole.protocol.attributes;

import java.util.Comparator;

/**
 * The position of an attribute change among all changes that one node has sent.
 *
 * @param incarnation the id of the sending process; it is greater after each restart
 * @param sequence the number of the change within that process, starting at 1
 */
public record ChangeSequenceNumber(long incarnation, long sequence)
    implements Comparable<ChangeSequenceNumber> {

  /** Sorts before all real changes. Used for a node from which no change has been applied. */
  static final ChangeSequenceNumber NONE = new ChangeSequenceNumber(Long.MIN_VALUE, 0);

  private static final Comparator<ChangeSequenceNumber> ORDER =
      Comparator.comparingLong(ChangeSequenceNumber::incarnation)
          .thenComparingLong(ChangeSequenceNumber::sequence);

  @Override
  public int compareTo(ChangeSequenceNumber other) {
    return ORDER.compare(this, other);
  }

  /**
   * Whether {@code change} directly follows this number. A gap means that changes were lost when
   * the view changed; the sender will send all its unapplied changes again in the next view.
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
