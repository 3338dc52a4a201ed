package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import io.systole.scheduler.underway.OpenClaims;
import java.util.List;
import java.util.stream.Stream;

/** Delays starts, promotions and migrations while a claim on another node forbids them. */
final class ClaimOrderings {

  private final LivePlanActions live;
  private final OpenClaims claims;
  private final DisconnectedRemoteNodes unheard;

  ClaimOrderings(LivePlanActions live, OpenClaims claims) {
    this.live = live;
    this.claims = claims;
    this.unheard = new DisconnectedRemoteNodes(live, claims.unheard());
  }

  /** The claims that this plan cannot check or end. Their resources must be assumed to run. */
  List<OpenClaims.Open> beyondReach() {
    return Stream.concat(
            claims.probed().stream().filter(this::cannotBeProbed), unheard.beyondReach())
        .toList();
  }

  void add() {
    SetMultimap<Resource, Action> confirming = LinkedHashMultimap.create();
    for (OpenClaims.Open one : claims.probed()) {
      String name = one.claim().resource();
      Node node = live.subjects.node(one.claim().node());
      List<Action> probes = live.of(name, node).filter(Action::isProbe).toList();
      if (one.refuted()) {
        probes.forEach(live::replanAfter);
      }
      List<Action> answers = probes.isEmpty() ? beforeProbes(node) : probes;
      probesOfAccess(node).forEach(probe -> freeFromRestart(probe, node));

      live.holdActivations(answers, rivals(one.claim()));
      // Stop the node's connection and machine only after the probes of the node have ended.
      live.hold(answers, accessTo(node).filter(action -> live.isOrder(action, Task.STOP)));
      Stream.concat(answers.stream(), accessTo(node).filter(Action::isProbe))
          .forEach(probe -> confirming.put(live.subjects.named(name).getFirst(), probe));
    }
    live.underWay.claims().stream()
        .map(claim -> claim.node().value())
        .distinct()
        .flatMap(name -> Stream.ofNullable(live.cluster.node(name)))
        .flatMap(node -> probesOfAccess(node).stream())
        .forEach(probe -> confirming.put(requireNonNull(probe.resource()), probe));
    new RefreshProbeOrderings(live).hold(confirming);
    live.underWay.claims().forEach(this::awaitMachine);
    live.underWay.claims().forEach(this::awaitNeedlessStart);
    unheard.order();
    new UnrecordedMigrationGuard(live).order(unheard);
  }

  /**
   * The actions that could conflict with a claim: all actions of the claimed resource. For a claim
   * on the promoted role, the promotions of the clone's other instances conflict too.
   */
  private Stream<Action> rivals(Claim claim) {
    Stream<Action> promotions =
        live.subjects.named(claim.resource()).stream()
            .filter(one -> claim.role() == Claim.Role.PROMOTED && one.uniqueInstance())
            .flatMap(one ->
                live.within(one.top())
                    .filter(other ->
                        other.is(Task.PROMOTE)
                            && requireNonNull(other.resource()).configId().equals(one.configId())));
    return Stream.concat(live.of(claim.resource()), promotions);
  }

  /**
   * Makes a resource's starts and promotions wait for the stop of a guest's VM or container. This
   * is needed if the guest has a claim on the resource, and the plan has no stop of the resource
   * there.
   */
  private void awaitMachine(Claim claim) {
    Node guest = live.cluster.node(claim.node().value());
    if (guest != null
        && guest.machine().isPresent()
        && live.of(claim.resource(), guest).noneMatch(one -> one.is(Task.STOP))) {
      live.holdActivations(live.calls(guest.machine().get(), Task.STOP).toList(), rivals(claim));
    }
  }

  /**
   * Delays promotions while a possible primary, according to its claim, is being started again. A
   * start does not demote, so the instance may still be promoted afterward. The DC therefore plans
   * again after the start, and probes that instance before promoting any.
   */
  private void awaitNeedlessStart(Claim claim) {
    for (LedgerEntry start : live.underWay.entriesOf(claim.resource())) {
      if (claim.role() == Claim.Role.PROMOTED
          && start.call().is(Task.START)
          && Claim.spelling(start.call().node()).equals(claim.node())
          && live.underWay.runs(start)) {
        Action end = live.ledger.begun(start);
        live.replanAfter(end);
        live.order(end, rivals(claim).filter(one -> one.is(Task.PROMOTE)));
      }
    }
  }

  /** Whether neither this plan nor a later plan can probe the claimed resource. */
  private boolean cannotBeProbed(OpenClaims.Open open) {
    Node node = live.subjects.node(open.claim().node());
    boolean later =
        node.machine()
            .filter(one ->
                one.status().running().isEmpty() || live.ordered.isPlanned(one, Task.MIGRATE_TO))
            .isPresent();
    return live.of(open.claim().resource(), node).noneMatch(Action::isProbe)
        && probesOfAccess(node).isEmpty()
        && !later
        && !node.pending()
        && (open.resource().needsFencing() || LedgerNameResolver.isReachable(node));
  }

  private List<Action> probesOfAccess(Node node) {
    return node.online() ? List.of() : accessTo(node).filter(Action::isProbe).toList();
  }

  /**
   * The actions that must end before a disconnected node can be probed. These are the probes of its
   * connection and, for a guest, of its VM. If there are none and the VM runs, returns the
   * connection's start.
   */
  private List<Action> beforeProbes(Node node) {
    List<Action> probes = probesOfAccess(node);
    boolean runs = node.machine().filter(one -> !one.status().running().isEmpty()).isPresent();
    return probes.isEmpty() && runs
        ? live.of(requireNonNull(node.connection())).filter(one -> one.is(Task.START)).toList()
        : probes;
  }

  /** Lets a probe run without waiting for the planned restart of a guest's VM or container. */
  private void freeFromRestart(Action probe, Node guest) {
    guest
        .machine()
        .filter(machine -> !machine.status().running().isEmpty())
        .ifPresent(machine ->
            live.free(probe, first -> first.resource() == machine && first.is(Task.START)));
  }

  private Stream<Action> accessTo(Node node) {
    return Stream.concat(Stream.ofNullable(node.connection()), node.machine().stream())
        .flatMap(live::of);
  }
}
