package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import java.util.Comparator;
import java.util.Optional;

/**
 * How and when a fencing operation ended.
 *
 * @param executor the peer whose agent was asked last; empty if no agent was asked
 * @param reason an explanation for the administrator; empty for a plain success
 * @param finishedMillis the end time by the clock of the reporting node, since 1970
 */
public record Conclusion(
    FencingStatus status, Optional<NodeName> executor, String reason, long finishedMillis)
    implements Comparable<Conclusion> {

  /** The prefix of the reason if no node has a device for the target. */
  public static final String NO_DEVICE = "no peer has a device for ";

  /** The prefix of the reason if the operation has timed out. */
  public static final String TIME_OVER = "no success in time, ";

  /** The most characters of a reason. A longer reason is cut. */
  public static final int MAX_REASON = 500;

  /**
   * When two conclusions of one fencing are merged, the greater one is kept. The status decides:
   * {@code SUCCEEDED > FAILED > LOST}. The remaining fields only break ties.
   */
  private static final Comparator<Conclusion> ORDER =
      Comparator.comparing(Conclusion::status)
          .thenComparingLong(Conclusion::finishedMillis)
          .thenComparing(Conclusion::reason)
          .thenComparing(c -> c.executor().map(NodeName::value).orElse(""));

  public Conclusion {
    if (status == FencingStatus.SUCCEEDED && executor.isEmpty()) {
      throw new IllegalArgumentException("a success has an executor");
    }
    reason = reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) : reason;
  }

  @Override
  public int compareTo(Conclusion other) {
    return ORDER.compare(this, other);
  }

  Conclusion merge(Conclusion other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
