package io.systole.protocol.fencing;

import java.util.Comparator;

/**
 * Identifies one request to a peer to use a device, so that the peer runs it once however often it
 * is delivered.
 *
 * @param number the number of the call within the operation, starting at 1
 */
public record CallId(OperationId operation, int number) implements Comparable<CallId> {

  private static final Comparator<CallId> ORDER =
      Comparator.comparing(CallId::operation).thenComparingInt(CallId::number);

  @Override
  public int compareTo(CallId other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return operation + "/" + number;
  }
}
