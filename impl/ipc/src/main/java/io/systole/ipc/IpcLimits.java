package io.systole.ipc;

import io.systole.xml.XmlLimits;
import java.time.Duration;

/**
 * A server's limits, for all clients together and for each.
 *
 * @param maxConnections at one time; more are refused
 * @param maxInFlight requests of one client that are not answered yet; more are not read
 * @param maxQueued messages that wait to be read by one client; with more it is cut off
 * @param helloTimeout from the connection to the whole hello
 * @param frameTimeout from the first byte of a frame to its last
 * @param message size and depth of one message
 */
public record IpcLimits(
    int maxConnections,
    int maxInFlight,
    int maxQueued,
    Duration helloTimeout,
    Duration frameTimeout,
    XmlLimits message) {

  /**
   * In memory a message takes several times its length, and more than a kilobyte an element with
   * what is made of it.
   */
  private static final int HEAP_PER_BYTE = 20;

  private static final int HEAP_PER_ELEMENT = 2000;

  /** The largest message that this process has the memory for. */
  public static final XmlLimits MESSAGE = message(Runtime.getRuntime().maxMemory());

  public static final IpcLimits DEFAULT =
      new IpcLimits(4096, 64, 4096, Duration.ofSeconds(5), Duration.ofSeconds(30), MESSAGE);

  /** For servers that are sent whole CIBs by other daemons, which have no smaller ones to send. */
  public static final IpcLimits WHOLE_CIBS =
      new IpcLimits(
          4096, 64, 4096, Duration.ofSeconds(5), Duration.ofSeconds(30), XmlLimits.MESSAGE);

  /** The limits of a hello. A client cannot make the server read more before it is accepted. */
  static final XmlLimits HELLO = new XmlLimits(16 << 10, 2, 16, 16);

  /** Returns the limits that keep one message from filling a heap of the given size. */
  static XmlLimits message(long heapBytes) {
    XmlLimits most = XmlLimits.MESSAGE;
    return new XmlLimits(
        (int) Math.min(most.maxBytes(), heapBytes / HEAP_PER_BYTE),
        most.maxDepth(),
        most.maxAttributes(),
        (int) Math.min(most.maxElements(), heapBytes / HEAP_PER_ELEMENT));
  }
}
