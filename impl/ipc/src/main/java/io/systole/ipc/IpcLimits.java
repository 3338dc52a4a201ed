package io.systole.ipc;

import io.systole.xml.XmlLimits;
import java.time.Duration;

/**
 * The limits that a server puts on its clients.
 *
 * @param maxConnections the most simultaneous connections; more are refused
 * @param maxInFlight the most unanswered requests of one client; more are not read
 * @param maxQueued the most unread messages for one client; with more, the client is cut off
 * @param helloTimeout how long a client may take to send its first message after connecting
 * @param frameTimeout the longest time from the first byte of a frame to its last
 * @param message the largest size and depth of one message
 */
public record IpcLimits(
    int maxConnections,
    int maxInFlight,
    int maxQueued,
    Duration helloTimeout,
    Duration frameTimeout,
    XmlLimits message) {

  /**
   * Estimates of the heap that parsing and processing a message needs: 20 bytes for each byte of
   * the message, and 2000 bytes for each XML element.
   */
  private static final int HEAP_PER_BYTE = 20;

  private static final int HEAP_PER_ELEMENT = 2000;

  /** The size limits that make sure that a parsed message fits in this process's heap. */
  public static final XmlLimits MESSAGE = message(Runtime.getRuntime().maxMemory());

  public static final IpcLimits DEFAULT =
      new IpcLimits(4096, 64, 4096, Duration.ofSeconds(5), Duration.ofSeconds(30), MESSAGE);

  /** The limits for servers that receive whole CIBs. A small heap does not lower these limits. */
  public static final IpcLimits WHOLE_CIBS =
      new IpcLimits(
          4096, 64, 4096, Duration.ofSeconds(5), Duration.ofSeconds(30), XmlLimits.MESSAGE);

  /** The size limits of a client's first message, which is read before the client is accepted. */
  static final XmlLimits HELLO = new XmlLimits(16 << 10, 2, 16, 16);

  static XmlLimits message(long heapBytes) {
    XmlLimits most = XmlLimits.MESSAGE;
    return new XmlLimits(
        (int) Math.min(most.maxBytes(), heapBytes / HEAP_PER_BYTE),
        most.maxDepth(),
        most.maxAttributes(),
        (int) Math.min(most.maxElements(), heapBytes / HEAP_PER_ELEMENT));
  }
}
