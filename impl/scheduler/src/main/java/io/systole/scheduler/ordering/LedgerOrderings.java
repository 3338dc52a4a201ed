package io.systole.scheduler.ordering;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Families;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import io.systole.scheduler.state.Role;
import io.systole.scheduler.underway.LedgerEntriesForPlanning;
import io.systole.scheduler.underway.LedgerNameResolver;
import io.systole.scheduler.underway.PossiblyActiveResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The last step of ordering a live plan: it merges the entries of the ledger into the plan. */
final class LedgerOrderings {

  private static final ImmutableSet<Task> ENDING_MONITORS =
      ImmutableSet.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.RELOAD_AGENT);

  private final LivePlanActions live;
  private final LedgerActions ledger;
  private final LedgerEntriesForPlanning underWay;
  private final ClaimOrderings claims;
  private final NotificationRounds rounds;
  private final RunningOperationOrderings begun;

  LedgerOrderings(LivePlanActions live, ClaimOrderings claims, NotificationRounds rounds) {
    this.rounds = rounds;
    this.live = live;
    this.ledger = live.ledger;
    this.underWay = live.underWay;
    this.claims = claims;
    this.begun = new RunningOperationOrderings(live);
  }

  void apply() {
    GuestReconnectOrderings guests = new GuestReconnectOrderings(live);
    MigrationCompletion migrations = new MigrationCompletion(live, begun);
    DutyRecorder duties = new DutyRecorder(live);
    guests.probeBeforeRestarts();
    new PendingRemoteProbes(live).passOver();
    for (Resource clone : Iterables.filter(live.cluster.resources(), Resource::notifies)) {
      new CloneNotifications(new CloneNotifications.Shared(live, rounds, begun, duties), clone)
          .add();
    }
    underWay.single().forEach(this::adopt);
    migrations.add();
    underWay.possiblyActive().forEach(this::resolve);
    migrations.orderStops();
    begun.conclude();
    guests.awaitConnections(begun);
    guests.callWhileConnected();
    guests.connectBeforeStops();
    claims.add();
    new LostResourceOrderings(live).order();
    holdPromotions();
    live.all(this::reloadsInVain).forEach(live::skip);
    promoteBeforeReloads();
    holdSuccessors();

    new FailCountClearOrderings(live, duties).order();
    releaseTheRest();
    live.all(one -> repeatsDemotion(one) || repeatsDuty(one)).forEach(live::skip);
    holdShutdowns();
    new ReplanTriggers(live).add();
    markUrgent();
    duties.add();
  }

  private void adopt(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    Node node = live.subjects.node(call.node());
    Optional<Resource> resource = live.subjects.on(call.resource(), node);
    Action end = ledger.begun(intent);
    boolean foreseen;
    if (call.hasEffect()) {
      resource.ifPresent(
          one -> begun.add(new RunningOperationOrderings.Begun(one, call.task(), node, end)));
      foreseen =
          underWay.isForeseen(intent)
              && (call.is(Task.STOP) || call.is(Task.NOTIFY) || hasSameParameters(intent))
              && !hidesParameters(call);
    } else {
      foreseen = takeOver(intent, node, end);
      resource.filter(_ -> call.recurs()).ifPresent(one -> awaitScore(one.top(), end));
      if (!foreseen && call.isProbe() && underWay.isClaimed(call.resource(), call.node().value())) {
        resource.ifPresent(one ->
            begun.keepBases(new RunningOperationOrderings.Begun(one, Task.MONITOR, node, end)));
      }
    }
    begun.uses(node, end);
    if (!foreseen) {
      live.replanAfter(end);
    }
  }

  /** Delays promotions until a first monitor, in which many agents set the promotion score. */
  private void awaitScore(Resource clone, Action firstMonitor) {
    if (clone.promotable()) {
      live.order(
          firstMonitor,
          live.within(clone)
              .filter(one -> one.is(Task.PROMOTE) || live.notified(one) == Task.PROMOTE));
    }
  }

  /**
   * Whether this is a demotion of a resource whose history a refresh has erased. Without a history,
   * the resource's parameters are unknown until the demotion's result records them.
   */
  private boolean hidesParameters(LedgerEntry.Call call) {
    LedgerNameResolver present = underWay.subjects();
    return call.is(Task.DEMOTE)
        && present.last(call.resource(), present.node(call.node())).isEmpty();
  }

  private boolean hasSameParameters(LedgerEntry intent) {
    return underWay.changeSince(intent) == ParameterChangeCheck.Change.SAME;
  }

  /**
   * Avoids repeating a probe or monitor that is already running. The scheduler cannot predict its
   * result, and so plans the operation again. This method turns the duplicate into a mere wait.
   *
   * @return whether the plan has such a duplicate, with the same expected exit code
   */
  private boolean takeOver(LedgerEntry intent, Node node, Action end) {
    LedgerEntry.Call call = intent.call();
    List<Action> planned = live.of(call.resource(), node).toList();
    if (!call.recurs()) {
      live.order(end, planned.stream());
    } else if (!hasSameParameters(intent)
        || planned.stream().anyMatch(one -> ENDING_MONITORS.contains(one.task()))) {
      return false;
    }
    Optional<Action> same =
        planned.stream()
            .filter(one -> live.isOrder(one) && one.operation().equals(call.operation()))
            .filter(one -> !live.ordered.marks(one).contains(LedgerXmlNames.REPLANS))
            .filter(one -> one.interval() == call.intervalMillis())
            .filter(one ->
                Values.integer(live.meta(one, "op_target_rc"), OcfResult.OK)
                    == intent.key().targetRc())
            .findFirst();
    same.ifPresent(one -> {
      live.order(end, one);
      live.skip(one);
    });
    return same.isPresent();
  }

  /**
   * Makes a resource's stops wait for its unfinished operations, whose outcome is unknown.
   * Otherwise such an operation could activate the resource again after the stop.
   */
  private void resolve(PossiblyActiveResource candidate) {
    String name = candidate.call().resource();
    List<LedgerEntry> open = candidate.entries().stream().filter(LedgerEntry::isOpen).toList();
    List<Action> stops = new ArrayList<>();
    boolean ends = open.stream().allMatch(this::ends);
    for (Node node : Lists.transform(candidate.openNodes(underWay), live.subjects::node)) {
      ends &=
          live.of(name, node).anyMatch(one -> one.is(Task.STOP)) || !live.subjects.runs(name, node);
      live.of(name, node).filter(Action::takesDown).forEach(stops::add);
    }
    for (Action stop : Iterables.filter(stops, live::isOrder)) {
      live.order(
          open.stream()
              .filter(one -> !(one.call().is(Task.STOP) && underWay.runs(one)))
              .map(this::endOf),
          stop);
    }
    ledger.keep(candidate.entries(), stops);
    if (ends) {
      live.order(open.stream().map(this::endOf), ledger.release(name, candidate.entries(), stops));
    }
  }

  /** Whether an unfinished ledger entry ends during this plan, by a result or by a fencing. */
  private boolean ends(LedgerEntry intent) {
    return underWay.runs(intent) || live.fencingOf(intent).isPresent();
  }

  private Action endOf(LedgerEntry intent) {
    return live.fencingOf(intent)
        .filter(_ -> !underWay.runs(intent))
        .orElseGet(() -> ledger.begun(intent));
  }

  /**
   * Makes a promotion wait for the same clone's demotions on other nodes. The usual orderings fail
   * to do so for a cloned group that is only partly promoted.
   */
  private void holdPromotions() {
    for (Action promote : live.all(one -> live.isOrder(one, Task.PROMOTE))) {
      Set<Action> earlier = live.ordered.inputs().upTo(List.of(promote));
      live.within(requireNonNull(promote.resource()).top())
          .filter(one -> one.is(Task.DEMOTE) && requireNonNull(one.resource()).isPrimitive())
          .filter(one -> one.node() != promote.node() && !earlier.contains(one))
          .forEach(one -> live.hold(List.of(one), Stream.of(promote)));
    }
  }

  /** Whether the action reloads a resource on a node where the plan stops it anyway. */
  private boolean reloadsInVain(Action action) {
    if (!live.isOrder(action, Task.RELOAD_AGENT)) {
      return false;
    }
    List<Action> there =
        live.of(requireNonNull(action.resource()))
            .filter(one -> one.node() == action.node())
            .toList();
    return there.stream().anyMatch(one -> live.isOrder(one, Task.STOP))
        && there.stream().noneMatch(one -> live.isOrder(one, Task.MIGRATE_TO));
  }

  /**
   * If the plan both reloads a primary and promotes it again, runs the promotion first. Otherwise a
   * later plan would mistake the reload's history entry for the finished promotion.
   */
  private void promoteBeforeReloads() {
    for (Action reload : live.all(one -> live.isOrder(one, Task.RELOAD_AGENT))) {
      Resource resource = requireNonNull(reload.resource());
      if (resource.status().role() == Role.PROMOTED
          && !live.ordered.isPlanned(resource, Task.DEMOTE)) {
        for (Action promote :
            live.of(resource).filter(one -> live.isOrder(one, Task.PROMOTE)).toList()) {
          live.free(promote, reload::equals);
          live.putMeta(promote, ImmutableMap.of(LedgerXmlNames.AS_STARTED, "true"));
          live.hold(List.of(promote), Stream.of(reload));
        }
      }
    }
  }

  /** When a resource is moved into a clone or bundle, its start waits for the old copy's stop. */
  private void holdSuccessors() {
    for (Resource orphan : live.cluster.resources()) {
      if (orphan.orphan() && orphan.isPrimitive()) {
        live.holdActivations(
            live.calls(orphan, Task.STOP).toList(),
            live.of(orphan.nameOnNodes()).filter(one -> one.is(Task.START)));
      }
    }
  }

  /** Drops each ledger entry once it has ended, unless {@code ledger.keep} was called for it. */
  private void releaseTheRest() {
    for (LedgerEntry intent : underWay.entries()) {
      if (!ledger.isKept(intent) && (!intent.isOpen() || (intent.kept() && ends(intent)))) {
        Action release = ledger.release(intent.call().resource(), List.of(intent), List.of());
        if (intent.isOpen()) {
          live.order(endOf(intent), release);
        }
      }
    }
  }

  /**
   * Whether the action needlessly demotes an unpromoted instance of a deleted clone. The scheduler
   * reads a deleted clone as one resource, with the same role on all nodes. So one primary causes
   * demotions on all nodes, and the caller skips the needless ones.
   */
  private boolean repeatsDemotion(Action action) {
    Resource resource = action.resource();
    Node node = action.node();
    if (resource == null || node == null || !resource.orphan() || !action.is(Task.DEMOTE)) {
      return false;
    }
    ResourceStatus.History history = resource.status().histories().get(node);
    return isClaimedUnpromoted(resource.nameOnNodes(), node)
        || Stream.ofNullable(history)
            .flatMap(known -> known.entries().reversed().stream())
            .filter(entry -> entry.task() != Task.NOTIFY)
            .filter(entry -> entry.intervalMillis() == 0 || entry.rc() != OcfResult.OK)
            .limit(1)
            .anyMatch(last -> last.rc() == OcfResult.OK && last.task() != Task.PROMOTE);
  }

  /** Whether the ledger shows the resource as unpromoted on the node, even without a history. */
  private boolean isClaimedUnpromoted(String name, Node node) {
    return underWay.entriesOf(name).stream()
            .noneMatch(one -> one.call().is(Task.PROMOTE) && isOn(one.call().node(), node))
        && underWay.claims().stream()
            .filter(one -> one.resource().equals(name) && isOn(one.node(), node))
            .anyMatch(one -> one.role() != Claim.Role.PROMOTED);
  }

  private static boolean isOn(NodeName name, Node node) {
    return NodeName.same(name.value(), node.name());
  }

  /** Whether the action would repeat a stop or demotion that the recovery has done already. */
  private boolean repeatsDuty(Action action) {
    return action.takesDown()
        && live.isOrder(action)
        && !live.ordered.isOwed(action)
        && live.duties()
            .hasDone(
                requireNonNull(action.resource()), action.task(), requireNonNull(action.node()));
  }

  /**
   * Makes a node's shutdown wait for the operations on that node. Once the node has left, the
   * cluster assumes that nothing runs there, even if an operation was unfinished.
   */
  private void holdShutdowns() {
    for (Action shutdown : live.all(one -> one.is(Task.SHUTDOWN))) {
      Node node = requireNonNull(shutdown.node());
      live.order(
          live.all(one -> one.node() == node && live.isOrder(one)).stream()
              .filter(one -> !one.is(Task.NOTIFY) && one.interval() == 0),
          shutdown);
      live.order(
          underWay.entries().stream()
              .filter(one -> underWay.runs(one) && !one.call().recurs())
              .filter(one -> one.call().performer().value().equals(node.name()))
              .map(ledger::begun),
          shutdown);
      live.order(activationsBeside(node), shutdown);
    }
  }

  /** The starts and promotions of resources tied to an unmanaged resource on a leaving node. */
  private Stream<Action> activationsBeside(Node leaving) {
    List<Resource> left =
        leaving.running().stream().filter(one -> !live.assignment().managed(one)).toList();
    if (left.isEmpty()) {
      return Stream.empty();
    }
    Families families = Families.of(live.cluster, live.ordered.actions().preferences());
    Set<Resource> heads = left.stream().map(families::representative).collect(toImmutableSet());
    return live.all(one -> one.activates() && live.isOrder(one)).stream()
        .filter(one -> heads.contains(families.representative(requireNonNull(one.resource()))));
  }

  /**
   * Marks stops and demotions as urgent after a loss of quorum or of a ticket, because another
   * partition or site may start the resources. Urgent actions ignore their node's action limit.
   */
  private void markUrgent() {
    boolean all = live.stopsForQuorum();

    List<Action> protective =
        live.all(one ->
            one.takesDown()
                && requireNonNull(one.resource()).isPrimitive()
                && (all || requireNonNull(one.resource()).status().lacksTicket()));
    live.ordered.inputs().upTo(protective).stream()
        .filter(live::isOrder)
        .forEach(one -> live.mark(one, LedgerXmlNames.URGENT));
  }
}
