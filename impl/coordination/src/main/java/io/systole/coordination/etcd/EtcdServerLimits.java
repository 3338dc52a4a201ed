package io.systole.coordination.etcd;

import java.time.Duration;

/**
 * The limits of the etcd port. A stranger is a client that has not logged in.
 *
 * @param connections the most connections of all clients together
 * @param strangers how many connections of a full port are kept for strangers, so that new clients
 *     can log in
 * @param bytes the memory budget for open calls, unfinished requests and unread answers
 * @param strangerBytes the part of the budget that strangers may take
 * @param patience how long a client may take to finish a request or to read an answer
 * @param shortPatience the same limit while other answers wait for the memory that a client holds
 */
record EtcdServerLimits(
    int connections,
    int strangers,
    long bytes,
    long strangerBytes,
    Duration patience,
    Duration shortPatience) {
  private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);

  static final EtcdServerLimits USUAL =
      new EtcdServerLimits(4096, 256, 128 << 20, 8 << 20, Duration.ofSeconds(30), SHORT_PATIENCE);

  /** The largest request of a method that needs no login. */
  static final int PUBLIC_REQUEST_BYTES = 16 << 10;

  /** The fixed number of bytes that each open call takes from the port's memory budget. */
  static final int CALL_BYTES = 2048;
}
