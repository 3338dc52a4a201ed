package io.systole.daemons.runtime;

import java.net.InetSocketAddress;

/** A socket for small messages outside the engine. Messages may be lost, repeated or forged. */
public interface DatagramTransport extends AutoCloseable {
  /** The size limit of a message. Longer messages are cut. */
  int MAX_BYTES = 1200;

  /** The address to which peers send. */
  InetSocketAddress address();

  /** Sends a message. Never blocks. */
  void send(InetSocketAddress to, byte[] message);

  @Override
  void close();
}
