package io.systole.admin.store;

import com.google.common.base.Ascii;
import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The store for applications, as the replica of this node sees it.
 *
 * @param waiting why this replica answers no requests; empty while it serves
 * @param members the voters; empty until a store term has recorded them
 * @param changing whether the last change of the voters is unfinished
 * @param replicas one replica per node of the cluster
 * @param warnings faults that do not stop the store, each with its remedy
 * @param closedPort why the configured port of the etcd interface is not open
 */
public record StoreStatus(
    Optional<Waiting> waiting,
    Optional<String> leader,
    Contents contents,
    ImmutableList<String> members,
    boolean changing,
    ImmutableList<Replica> replicas,
    ImmutableList<String> warnings,
    Optional<String> closedPort) {
  /** The status has a warning once the store has used this fraction of its size limit. */
  private static final double NEARLY_FULL = 0.9;

  /**
   * Why a replica does not serve requests.
   *
   * @param reason {@code starting}, {@code catching-up}, {@code no-quorum}, {@code needs-peer},
   *     {@code needs-consent} or {@code out}
   * @param text an explanation and the remedy, as sentences
   */
  public record Waiting(String reason, String text) {}

  /**
   * The contents of this node's replica.
   *
   * @param bytes the size of the keys and leases
   * @param maxBytes the limit for {@code bytes}
   */
  public record Contents(
      long revision, long keys, long leases, long bytes, long maxBytes, long historyBytes) {}

  /** Whether and how a replica takes part in the store. */
  public enum Standing {
    /** The replica receives every write. */
    IN,
    /** The replica does not receive every write yet: it waits or is catching up. */
    OUT,
    /** The replica's process does not answer. */
    SILENT,
    /** The node is up, but its store process has not joined the other replicas. */
    ABSENT,
    /** The node is down or unreachable. */
    OFFLINE
  }

  /**
   * One replica, with the numbers that it has last reported, or 0.
   *
   * @param index the index of the replica's last entry
   * @param lag how many entries the replica is behind the newest copy
   */
  public record Replica(
      String node, Standing standing, long term, long index, long revision, long lag, long bytes) {
    public boolean hasReported() {
      return revision > 0;
    }
  }

  /** Asks this node's replica, which answers even without quorum. */
  public static StoreStatus of(ClusterClient client, NodeConfiguration node) throws AdminException {
    return read(
        client.storeStatus(),
        node.engine().members().stream().map(one -> one.node().value()).toList(),
        StoreAdministration.settings(node).maxBytes());
  }

  /**
   * Parses the status that a replica has sent.
   *
   * @param configuredBytes the size limit to use if the store reports none yet
   */
  public static StoreStatus read(Element store, List<String> listed, long configuredBytes) {
    Map<String, Replica> replicas = new TreeMap<>();
    ImmutableList<String> members =
        store.children("member").stream()
            .map(one -> one.attribute("node", ""))
            .collect(ImmutableList.toImmutableList());
    Iterables.concat(listed, members)
        .forEach(node -> replicas.put(node, new Replica(node, Standing.OFFLINE, 0, 0, 0, 0, 0)));
    store.children("replica").stream()
        .map(StoreStatus::replica)
        .forEach(one -> replicas.put(one.node, one));
    long limit = number(store, "max-bytes");
    Contents contents =
        new Contents(
            number(store, "revision"),
            number(store, "keys"),
            number(store, "leases"),
            number(store, "bytes"),
            limit > 0 ? limit : configuredBytes,
            number(store, "history-bytes"));
    ImmutableList.Builder<String> warnings = ImmutableList.builder();
    store.children("warning").forEach(one -> warnings.add(one.attribute("text", "")));
    if ((double) contents.bytes >= NEARLY_FULL * (double) contents.maxBytes) {
      warnings.add(
          "The store has used "
              + 100 * contents.bytes / contents.maxBytes
              + " % of its room. Delete keys, or raise mebibytes in systole.xml.");
    }
    return new StoreStatus(
        store
            .child("waiting")
            .map(why -> new Waiting(why.attribute("reason", ""), why.attribute("text", ""))),
        store.attribute("leader"),
        contents,
        members,
        store.attribute("changing", "").equals("true"),
        ImmutableList.copyOf(replicas.values()),
        warnings.build(),
        store.attribute("closed-port"));
  }

  public boolean waitsFor(String reason) {
    return waiting.filter(why -> why.reason.equals(reason)).isPresent();
  }

  static long number(Element element, String name) {
    return element.attribute(name).map(Longs::tryParse).orElse(0L);
  }

  private static Replica replica(Element one) {
    return new Replica(
        one.attribute("node", ""),
        Enums.getIfPresent(Standing.class, Ascii.toUpperCase(one.attribute("standing", "")))
            .or(Standing.OUT),
        number(one, "term"),
        number(one, "index"),
        number(one, "revision"),
        number(one, "lag"),
        number(one, "bytes"));
  }
}
