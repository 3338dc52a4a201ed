package io.systole.scheduler.preferences;

import io.systole.cib.NodeState;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.Duty;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Implements {@code hold-failed-primary}: when a primary fails, its clone is banned from that node.
 *
 * <p>After a fencing, the node's history is gone and cannot show that a primary ran there. So the
 * ledger has a {@code RESIGN} duty for each primary, which only an orderly demotion ends. If the
 * instance disappears while the duty remains, the primary has failed.
 *
 * <p>Spec: Holds!Plan.
 */
public final class FailedPrimaries {

  /** Marks the ledger's record of a primary whose promotion is only planned so far. */
  private static final String PLANNED = "planned";

  private final ClusterState cluster;
  private final Element configuration;
  private final Map<String, Duty> owed = new LinkedHashMap<>();

  private FailedPrimaries(ClusterState cluster) {
    this.cluster = cluster;
    this.configuration = cluster.cib().child("configuration").orElse(Element.of("configuration"));
  }

  /** The ledger's records of primaries: {@code RESIGN} if healthy, {@code HOLD} if failed. */
  static List<Duty> duties(ClusterState cluster) {
    FailedPrimaries found = new FailedPrimaries(cluster);
    if (cluster.isForLivePlan()) {
      Duties.stored(cluster).forEach(found::follow);
      cluster.topLevel().stream()
          .filter(Resource::promotable)
          .flatMap(Resource::primitives)
          .filter(FailedPrimaries::applies)
          .forEach(found::examine);
    }
    return List.copyOf(found.owed.values());
  }

  /** The ledger's record of a planned primary; empty without {@code hold-failed-primary}. */
  public static Optional<Duty> ofPromotion(Resource instance, Node node) {
    return Optional.of(instance)
        .filter(one -> applies(one) && NodeName.isValid(node.name()))
        .map(one -> resignation(one, node, PLANNED));
  }

  /** Bans a clone from its failed primary's node until the DC stores the ban as a constraint. */
  static void ban(PreferenceBuilder builder) {
    for (Duty duty : builder.ofPrimaries) {
      Resource clone = builder.cluster.resource(duty.resource());
      Node node = builder.cluster.node(duty.node().value());
      if (duty.task() == Duty.Kind.HOLD && clone != null && node != null) {
        Element configuration = builder.cluster.cib().child("configuration").orElseThrow();
        String id = FailedPrimaryBan.of(configuration, clone.id(), node.name()).id();
        builder.add(clone, node, -Score.INFINITY, id, FailedPrimaryBan.REASON);
      }
    }
  }

  /**
   * Whether {@code hold-failed-primary} applies. An unmanaged instance is exempt, because an
   * administrator may change its role by hand. An instance that a failure has blocked is not
   * exempt.
   */
  private static boolean applies(Resource instance) {
    return instance.top().promotable()
        && Values.bool(instance.meta(ResourceOption.HOLD_FAILED_PRIMARY.word()), false)
        && (instance.status().managed() || instance.status().blocked());
  }

  private void examine(Resource instance) {
    for (Node node : instance.status().running()) {
      if (!NodeName.isValid(node.name())) {
        continue;
      }
      boolean promoted = instance.status().role() == Role.PROMOTED;
      // A primary on a remote node or guest counts as failed as soon as that node needs fencing.
      // Afterward no history would show the loss. An unclean cluster node may still return instead.
      boolean lost = !node.isMember() && node.unclean() && !node.unseen();
      if (hasFailed(instance, node) || (promoted && lost)) {
        hold(instance.top(), node);
      } else if (promoted) {
        owe(resignation(instance, node, ""));
      }
    }
  }

  private static boolean hasFailed(Resource instance, Node node) {
    ResourceStatus.History history = instance.status().histories().get(node);
    return instance.status().failed()
        && history != null
        && history.entries().stream()
            .filter(HistoryEntry::isLastFailure)
            .anyMatch(entry ->
                entry.task() == Task.PROMOTE
                    || entry.task() == Task.DEMOTE
                    || entry.targetRc() == OcfResult.PROMOTED
                    || entry.rc() == OcfResult.PROMOTED_FAILED);
  }

  private void follow(Duty stored) {
    Node node = cluster.node(stored.node().value());
    if (node == null) {
      return;
    }
    if (stored.task() == Duty.Kind.HOLD) {
      Optional.ofNullable(cluster.resource(stored.resource()))
          .filter(clone -> !clone.orphan())
          .ifPresent(clone -> hold(clone, node));
    } else if (stored.task() == Duty.Kind.RESIGN && !node.maintenance()) {
      cluster.resources().stream()
          .filter(one -> one.isPrimitive() && one.nameOnNodes().equals(stored.resource()))
          .filter(FailedPrimaries::applies)
          .findFirst()
          .ifPresent(instance -> follow(stored, instance.top(), node));
    }
  }

  private void follow(Duty resignation, Resource clone, Node node) {
    Optional<NodeState> state = state(node);
    Optional<OperationRecord> last = lastCall(state, resignation.resource());
    boolean known = last.filter(call -> !call.element().has(HistoryEntry.PROJECTED)).isPresent();
    boolean vanished = known && last.orElseThrow().isAbsence();
    boolean resigned = known && !vanished && !showsPromoted(last.orElseThrow());
    boolean away =
        node.isMember()
            && !node.unclean()
            && cluster.quorate()
            && state.filter(one -> one.memberSince() != 0).isEmpty();
    if (resigned || (vanished && resignation.lastCall().equals(PLANNED))) {
      return;
    }
    if (vanished || away || (last.isEmpty() && hasLostClaim(resignation))) {
      hold(clone, node);
    } else if (!known || !node.online()) {
      owe(resignation);
    }
  }

  /**
   * Whether the ledger has dropped the node's claim on the primary, which proves a fencing. A
   * missing history proves nothing, because a refresh erases the history too. Waiting for a probe
   * is no alternative, as the node might never be probed again.
   */
  private boolean hasLostClaim(Duty primary) {
    return !primary.lastCall().equals(PLANNED)
        && cluster
            .cib()
            .child("status")
            .filter(status -> ClaimSection.writer(status).isPresent())
            .map(ClaimSection::read)
            .filter(all ->
                all.stream()
                    .filter(claim -> claim.node().equals(primary.node()))
                    .map(Claim::resource)
                    .noneMatch(id -> id.equals(primary.resource()) || id.equals(Claim.ANY)))
            .isPresent();
  }

  /** Whether the instance could still be a primary. After a failure, its role is unknown. */
  private static boolean showsPromoted(OperationRecord call) {
    return call.task() == Task.PROMOTE
        || !call.isDone()
        || OcfResult.withoutDegradation(call.rc()) != OcfResult.OK;
  }

  private Optional<NodeState> state(Node node) {
    return NodeState.of(cluster.cib(), node.name());
  }

  /**
   * Returns the resource's last finished, non-recurring operation on a node. This reads the XML,
   * because {@code ClusterState} leaves out some histories. For example, that class drops a history
   * whose only entry is a probe with the result "not running".
   */
  private static Optional<OperationRecord> lastCall(Optional<NodeState> state, String resource) {
    return state
        .flatMap(one -> one.element().at("lrm", "lrm_resources"))
        .map(all -> all.children().stream())
        .orElse(Stream.empty())
        .filter(history -> history.id().equals(resource))
        .flatMap(history -> OperationRecord.in(history).stream())
        .filter(call -> call.intervalMillis() == 0 && !call.isPending())
        .reduce((one, other) -> other.callId() >= one.callId() ? other : one);
  }

  private void hold(Resource clone, Node node) {
    NodeName name = new NodeName(node.name());
    clone.primitives().forEach(one -> owed.remove(resignation(one, node, "").id()));
    if (!FailedPrimaryBan.exists(configuration, clone.id(), node.name())) {
      owe(new Duty(clone.id(), name, Duty.Kind.HOLD, "", ""));
    }
  }

  private void owe(Duty duty) {
    owed.put(duty.id(), duty);
  }

  private static Duty resignation(Resource instance, Node node, String lastCall) {
    return new Duty(
        instance.nameOnNodes(), new NodeName(node.name()), Duty.Kind.RESIGN, lastCall, "");
  }
}
