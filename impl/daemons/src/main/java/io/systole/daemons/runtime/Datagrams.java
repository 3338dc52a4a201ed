package io.systole.daemons.runtime;

import java.net.InetSocketAddress;

/** A socket for small messages beside the engine. They may be lost, repeated or forged. */
public interface Datagrams extends AutoCloseable {
  /** Longer messages are cut. */
  int MAX_BYTES = 1200;

  /** The address to which peers send. */
  InetSocketAddress address();

  /** Never blocks. */
  void send(InetSocketAddress to, byte[] message);

  @Override
  void close();
}
