package io.systole.coordination.etcd;

import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Keeps all connections within the {@link EtcdServerLimits}. A new connection is never refused,
 * because one client could then fill the port and lock all others out. Instead, the user with the
 * most connections loses one. Only the port's thread may use this class.
 */
final class ConnectionLimiter {
  static final Duration SWEEP = Duration.ofMillis(500);

  private static final Logger LOG = Logger.getLogger(ConnectionLimiter.class.getName());

  private static final Duration LOG_PAUSE = Duration.ofMinutes(1);

  private final EtcdServerLimits limits;
  private final Set<ConnectionUsage> open = new LinkedHashSet<>();

  /** The large answers that wait for room, with their sizes; oldest first. */
  private final LinkedHashMap<Runnable, Long> waiting = new LinkedHashMap<>();

  private long bytes;
  private long strangerBytes;
  private long largeAnswerBytes;
  private long dropped;
  private boolean waking;
  private long loggedNanos = System.nanoTime() - LOG_PAUSE.toNanos();

  /** The open connections, their bytes in the memory budget, and the connections dropped so far. */
  record Usage(int connections, long bytes, long dropped) {}

  ConnectionLimiter(EtcdServerLimits limits) {
    this.limits = limits;
  }

  ConnectionUsage add(Channel channel) {
    if (open.size() >= limits.connections()) {
      long now = System.nanoTime();
      List<ConnectionUsage> strangers = strangers();
      drop(
          Collections.max(
              strangers.size() >= limits.strangers() ? strangers : ofGreatestUser(_ -> 1),
              Comparator.<ConnectionUsage>comparingLong(one -> stalledSeconds(one, now))
                  .thenComparing(one -> !one.hasCalls())
                  .thenComparingLong(one -> one.idleNanos(now))),
          "the port has " + limits.connections() + " connections");
    }
    ConnectionUsage connection = new ConnectionUsage(this, channel);
    open.add(connection);
    var _ = channel.closeFuture().addListener(_ -> connection.close());
    return connection;
  }

  void sweep() {
    long now = System.nanoTime();
    for (ConnectionUsage one : List.copyOf(open)) {
      boolean inTheWay = !waiting.isEmpty() && one.mayFreeMemory();
      if (one.stalledNanos(now) > limits.patience().toNanos()
          || (inTheWay && one.stalledNanos(now) > limits.shortPatience().toNanos())) {
        drop(one, "it does not log in, finish its request or read its answer");
      }
    }
    wake();
  }

  /**
   * Whether a large answer of this size may be encoded now. If not, {@code turn} runs when there is
   * room. One change that is sent to many watchers could otherwise overrun the budget.
   */
  boolean mayEncode(long size, Runnable turn) {
    if (hasRoom(size)) {
      leaveQueue(turn);
      return true;
    }
    waiting.put(turn, size);
    return false;
  }

  /**
   * Unread large answers may take half of the memory that the rest leaves free. One answer always
   * has room, because idle watches can hold their memory forever.
   */
  private boolean hasRoom(long size) {
    long free = limits.bytes() - (bytes - largeAnswerBytes);
    return largeAnswerBytes == 0 || largeAnswerBytes + size <= free / 2;
  }

  void leaveQueue(Runnable turn) {
    waiting.remove(turn);
  }

  /** Resumes the newest answers first, so that a backlog of stalled clients delays no other one. */
  void wake() {
    if (!waking) {
      waking = true;
      while (!waiting.isEmpty() && hasRoom(waiting.lastEntry().getValue())) {
        waiting.pollLastEntry().getKey().run();
      }
      waking = false;
    }
  }

  void countLargeAnswer(long more) {
    largeAnswerBytes += more;
  }

  Usage usage() {
    return new Usage(open.size(), bytes, dropped);
  }

  void charged(ConnectionUsage connection, long more) {
    count(connection, more);
    while (more > 0 && strangerBytes > limits.strangerBytes()) {
      drop(costliest(strangers()), "clients without a login have used up their budget");
    }
    while (more > 0 && bytes > limits.bytes()) {
      drop(
          costliest(ofGreatestUser(ConnectionUsage::held)),
          "unfinished requests and unread answers have used up the budget");
    }
  }

  void closed(ConnectionUsage connection) {
    open.remove(connection);
    count(connection, -connection.held());
  }

  private void count(ConnectionUsage connection, long more) {
    bytes += more;
    strangerBytes += connection.user().isEmpty() ? more : 0;
  }

  private List<ConnectionUsage> strangers() {
    return open.stream().filter(one -> one.user().isEmpty()).toList();
  }

  private List<ConnectionUsage> ofGreatestUser(ToLongFunction<ConnectionUsage> measure) {
    return Collections.max(
        open.stream().collect(Collectors.groupingBy(ConnectionUsage::user)).values(),
        Comparator.comparingLong(own -> own.stream().mapToLong(measure).sum()));
  }

  /**
   * Picks the connection to close, by its bytes times its seconds stalled. This spares healthy
   * clients, because they stall only briefly.
   */
  private static ConnectionUsage costliest(List<ConnectionUsage> candidates) {
    long now = System.nanoTime();
    return Collections.max(
        candidates, Comparator.comparingLong(one -> one.held() * (1 + stalledSeconds(one, now))));
  }

  /** How long the client has stalled, in whole seconds, so that normal delays count as 0. */
  private static long stalledSeconds(ConnectionUsage connection, long now) {
    return TimeUnit.NANOSECONDS.toSeconds(connection.stalledNanos(now));
  }

  private void drop(ConnectionUsage connection, String reason) {
    dropped++;
    long now = System.nanoTime();
    if (now - loggedNanos >= LOG_PAUSE.toNanos()) {
      loggedNanos = now;
      LOG.warning(connection + " is disconnected, since " + reason + " (" + dropped + " so far)");
    }
    connection.close();
  }
}
