package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.jgroups.Address;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/**
 * Admits only configured members that have the cluster's key. Warns about other nodes in the log,
 * at most once a minute.
 */
final class PeerAdmission implements EncryptionLayer.Listener {

  private static final Logger LOG = Logger.getLogger(PeerAdmission.class.getName());
  private static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** How long an unconfigured node stays in {@code strangers} after its last message. */
  private static final long STRANGER_NANOS = TimeUnit.SECONDS.toNanos(60);

  private static final int MAX_STRANGERS = 16;

  private final JGroupsOptions options;
  private final Map<String, Long> strangers = new ConcurrentHashMap<>();
  private volatile Set<Address> present = Set.of();
  private final AtomicLong lastReport = new AtomicLong(System.nanoTime() - REPORT_INTERVAL_NANOS);
  private volatile @Nullable InetSocketAddress refusedBy;

  PeerAdmission(JGroupsOptions options) {
    this.options = options;
  }

  /** The last peer to report that it cannot decrypt this node's messages, if any. */
  Optional<InetSocketAddress> refusedBy() {
    return Optional.ofNullable(refusedBy);
  }

  @Override
  public void couldNotOpen(@Nullable InetSocketAddress from) {
    report(
        "a message"
            + (from == null ? "" : " from " + from)
            + " was not made with this cluster's key and is dropped;"
            + " if that is a node of the cluster, give it the same key-file");
  }

  @Override
  public void couldNotBeOpenedBy(@Nullable InetSocketAddress by) {
    if (by != null && isMember(by)) {
      refusedBy = by;
      report(
          "the node at "
              + by
              + " has another cluster key, or does not list"
              + " this node; give all the same key-file and members");
    }
  }

  @Override
  public boolean isMember(InetSocketAddress address) {
    return options.members().containsValue(address);
  }

  /**
   * Accepts messages from all nodes of the new view, even if this node's configuration lacks them.
   * Dropping their messages would make the view unstable.
   */
  void entered(View view) {
    present = Set.copyOf(view.getMembers());
  }

  /**
   * Whether to accept messages from a node. The name of a node with another protocol version cannot
   * be checked here. Such a node passes, and {@link ViewMembers} excludes it later.
   */
  @Override
  public boolean admits(Address source) {
    if (present.contains(source)) {
      return true;
    }
    Optional<NodeName> name = NodeAddress.name(source);
    if (name.isEmpty() || options.members().containsKey(name.get())) {
      return true;
    }
    long now = System.nanoTime();
    strangers.values().removeIf(last -> now - last >= STRANGER_NANOS);
    if (strangers.size() < MAX_STRANGERS) {
      strangers.put(name.get().value(), now);
    }
    report(
        "node "
            + name.get()
            + " has the cluster's key and is no member, so it is ignored; if it"
            + " belongs to the cluster, add it as a <member> on all nodes, else stop it");
    return false;
  }

  ImmutableSortedSet<String> strangers() {
    long now = System.nanoTime();
    return strangers.entrySet().stream()
        .filter(entry -> now - entry.getValue() < STRANGER_NANOS)
        .map(Map.Entry::getKey)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  private void report(String what) {
    long last = lastReport.get();
    long now = System.nanoTime();
    if (now - last >= REPORT_INTERVAL_NANOS && lastReport.compareAndSet(last, now)) {
      LOG.warning("node " + options.self() + ": " + what);
    }
  }
}
