package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.store.StoreStatus;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.node.config.NodeConfiguration.EngineType;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The part of the status that is not in the CIB. The daemons of one node report it.
 *
 * @param runningFencings the pending fencings of unclean nodes
 * @param alerts the last result of each alert agent on this node, for each recipient
 * @param strangers unknown nodes that JGroups has refused to admit to the cluster
 * @param unanswered a sentence for each question about fencing or the store that got no answer
 * @param store the store for applications; empty if the node has none, or it does not answer
 */
public record DaemonStatus(
    ImmutableList<FailingFencing> failingFencings,
    ImmutableList<FenceHistory.Fencing> runningFencings,
    ImmutableList<WatchdogRefusal> watchdogRefusals,
    ImmutableList<AlertResult> alerts,
    ImmutableList<String> strangers,
    ImmutableList<String> unanswered,
    Optional<StoreStatus> store) {

  /**
   * Why the cluster does not rely on the watchdogs of some nodes.
   *
   * @param targets the names of the nodes
   */
  public record WatchdogRefusal(String targets, String reason, String remedy) {}

  /**
   * The last call of an alert agent for one recipient.
   *
   * @param kind the kind of the event, such as {@code node}
   * @param status {@code ok}, or how the call failed
   */
  public record AlertResult(
      String alert,
      String recipient,
      String kind,
      Instant finished,
      String status,
      Optional<String> reason) {

    public static AlertResult of(Element result) {
      return new AlertResult(
          result.attribute("alert", ""),
          SecretRedaction.STANDARD.text(result.attribute("recipient", "")),
          result.attribute("kind", ""),
          Instant.ofEpochSecond(result.attribute("finished").map(Longs::tryParse).orElse(0L)),
          result.attribute("status", ""),
          result.attribute("reason"));
    }
  }

  /** The report of a node whose daemons cannot be asked. */
  public static DaemonStatus unanswered(String reason) {
    return new DaemonStatus(
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(reason),
        Optional.empty());
  }

  /** Asks this node's daemons, skipping those that have nothing to report according to the CIB. */
  public static DaemonStatus of(Session session, ClusterState cluster) throws AdminException {
    ClusterClient client = session.cluster();
    ImmutableList.Builder<String> unanswered = ImmutableList.builder();
    List<String> unclean = cluster.nodes().stream().filter(Node::unclean).map(Node::name).toList();
    FenceHistory history = new FenceHistory(ImmutableList.of());
    try {
      history = unclean.isEmpty() ? history : FenceHistory.of(client);
    } catch (AdminException e) {
      unanswered.add("The fencing history can't be read: " + e.getMessage());
    }
    ImmutableList.Builder<WatchdogRefusal> refusals = ImmutableList.builder();
    try {
      for (Element one : WatchdogFencingGaps.of(client, cluster)) {
        refusals.add(
            new WatchdogRefusal(
                one.attribute("targets", ""),
                one.attribute("reason", ""),
                one.attribute("remedy", "")));
      }
    } catch (AdminException e) {
      unanswered.add("The state of watchdog fencing can't be read: " + e.getMessage());
    }
    Optional<StoreStatus> store = Optional.empty();
    try {
      if (session.configuration().coordination().isPresent()) {
        store = Optional.of(StoreStatus.of(client, session.configuration()));
      }
    } catch (AdminException e) {
      unanswered.add("The condition of the store can't be read: " + e.getMessage());
    }
    return new DaemonStatus(
        failingFencings(history, unclean),
        history.fencings().stream()
            .filter(one -> one.status() == FenceHistory.Status.PENDING)
            .filter(one -> unclean.contains(one.target()))
            .collect(toImmutableList()),
        refusals.build(),
        alerts(client, cluster.cib()),
        strangers(session, client),
        unanswered.build(),
        store);
  }

  private static ImmutableList<FailingFencing> failingFencings(
      FenceHistory history, List<String> unclean) {
    return unclean.stream()
        .flatMap(node -> FailingFencing.of(node, history).stream())
        .collect(toImmutableList());
  }

  private static ImmutableList<AlertResult> alerts(ClusterClient client, Element cib) {
    if (cib.at("configuration", "alerts", "alert").isEmpty()) {
      return ImmutableList.of();
    }
    try {
      return client.alertResults().children().stream()
          .map(AlertResult::of)
          .sorted(Comparator.comparing(AlertResult::alert).thenComparing(AlertResult::recipient))
          .collect(toImmutableList());
    } catch (AdminException e) {
      // No error is needed here: if this node is down, the rest of the status shows that.
      return ImmutableList.of();
    }
  }

  private static ImmutableList<String> strangers(Session session, ClusterClient client) {
    try {
      return session.configuration().engine().type() == EngineType.JGROUPS
          ? client.strangers()
          : ImmutableList.of();
    } catch (AdminException e) {
      // Only root may ask JGroups which unknown nodes tried to join. Others get an empty list.
      return ImmutableList.of();
    }
  }
}
