package io.systole.daemons.remote;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.node.access.LoginThrottle;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;

/**
 * The connections that have not authenticated yet. A new connection is always admitted: if a limit
 * is reached, the oldest connection of the busiest address is dropped. So silent connections cannot
 * keep a cluster node out.
 *
 * @param <C> a connection
 */
public final class PendingHandshakes<C> {

  public static final int MAX_TOTAL = 64;
  static final int MAX_PER_ADDRESS = 8;

  private final ListMultimap<InetAddress, C> pending = LinkedListMultimap.create();

  /** Adds a connection, and returns the connection to close to make room, if any. */
  public synchronized Optional<C> add(InetAddress from, C connection) {
    InetAddress network = LoginThrottle.network(from);
    pending.put(network, connection);
    if (pending.get(network).size() > MAX_PER_ADDRESS) {
      return Optional.of(pending.get(network).removeFirst());
    }
    if (pending.size() <= MAX_TOTAL) {
      return Optional.empty();
    }
    InetAddress busiest =
        Collections.max(pending.keySet(), Comparator.comparingInt(one -> pending.get(one).size()));
    return Optional.of(pending.get(busiest).removeFirst());
  }

  /** Removes a connection whose handshake has succeeded or failed. */
  public synchronized void remove(C connection) {
    pending.values().remove(connection);
  }
}
