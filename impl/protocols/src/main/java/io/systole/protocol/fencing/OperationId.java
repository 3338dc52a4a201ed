package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import java.util.Comparator;
import java.util.Optional;

/**
 * Identifies a fencing operation: one request of one client.
 *
 * @param counter greater than any counter that the originator had seen when the request came, so
 *     that newer operations have greater ids on whichever node they began
 * @param originator the node whose client asked
 * @param incarnation distinguishes the originator's process from its earlier processes
 */
public record OperationId(long counter, NodeName originator, long incarnation)
    implements Comparable<OperationId> {

  private static final Comparator<OperationId> ORDER =
      Comparator.comparingLong(OperationId::counter)
          .thenComparing(OperationId::originator)
          .thenComparingLong(OperationId::incarnation);

  /** The greatest valid counter. No cluster fences this often. */
  public static final long MAX_COUNTER = 1L << 52;

  public OperationId {
    if (counter < 1 || counter > MAX_COUNTER) {
      throw new IllegalArgumentException(
          "the counter of a fencing operation is 1 to " + MAX_COUNTER + ", not " + counter);
    }
  }

  @Override
  public int compareTo(OperationId other) {
    return ORDER.compare(this, other);
  }

  /** Parses the form that {@link #toString} writes. */
  public static Optional<OperationId> parse(String text) {
    int first = text.indexOf('.');
    int second = text.indexOf('.', first + 1);
    if (first < 0 || second < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new OperationId(
              Long.parseLong(text.substring(0, first)),
              new NodeName(text.substring(second + 1)),
              Long.parseLong(text.substring(first + 1, second))));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Joins the parts with dots. The node's name comes last, because it may contain dots. */
  @Override
  public String toString() {
    return counter + "." + incarnation + "." + originator;
  }
}
