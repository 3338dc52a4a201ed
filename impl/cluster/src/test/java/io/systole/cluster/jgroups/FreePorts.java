package io.systole.cluster.jgroups;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for nodes: free ones, and with a free one 100 further, where the nodes watch each other.
 */
final class FreePorts {

  // Below the range from which a system gives ports to outgoing connections.
  private static final int FIRST = 20_000;
  private static final int RANGE = 10_000;
  private static final int WATCH_OFFSET = 100;
  private static final AtomicInteger NEXT =
      new AtomicInteger((int) (ProcessHandle.current().pid() * 37 % RANGE));

  private static final Queue<DatagramSocket> RESERVED = new ConcurrentLinkedQueue<>();

  private FreePorts() {}

  static int next() {
    while (true) {
      int port = FIRST + NEXT.getAndIncrement() % RANGE;
      int watch = port + WATCH_OFFSET;
      if (reserve(port) && reserve(watch) && isFree(port) && isFree(watch)) {
        return port;
      }
    }
  }

  /** A node listens long after its port was chosen. The UDP port keeps other processes from it. */
  private static boolean reserve(int port) {
    try {
      return RESERVED.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
    } catch (SocketException e) {
      return false;
    }
  }

  private static boolean isFree(int port) {
    try (ServerSocket tried = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return tried.getLocalPort() == port;
    } catch (IOException e) {
      return false;
    }
  }
}
