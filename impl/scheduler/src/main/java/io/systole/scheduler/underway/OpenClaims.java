package io.systole.scheduler.underway;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.resources.IgnoredFailures;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ledger's claims that the plan must resolve, because nothing else shows the resource as active
 * on that node. While a claim exists, the ledger refuses to start the resource on another node. A
 * probe, a stop or a fencing can end the claim.
 *
 * @param probed the claims that the plan checks with a probe
 * @param possiblyActive the claims that the plan takes as true, and ends by a stop or a fencing
 * @param unheard the remote nodes whose claims are unknown until the cluster reconnects to them
 */
public record OpenClaims(
    LedgerEntriesForPlanning underWay,
    List<Open> probed,
    List<Open> possiblyActive,
    List<Node> unheard) {

  /**
   * A claim with its resource and node.
   *
   * @param refuted whether the node's history has a result that disagrees with the claim
   */
  public record Open(Claim claim, Resource resource, Node node, boolean refuted) {}

  public static OpenClaims of(LedgerEntriesForPlanning underWay) {
    List<Claim> claims = Stream.concat(unproven(underWay), underWay.claims().stream()).toList();
    List<Node> unheard =
        claims.stream()
            .filter(claim -> claim.resource().equals(Claim.ANY))
            .flatMap(claim -> Stream.ofNullable(underWay.present().node(claim.node().value())))
            .toList();
    OpenClaims all = new OpenClaims(underWay, new ArrayList<>(), new ArrayList<>(), unheard);
    Set<List<String>> planned = claims.isEmpty() ? ImmutableSet.of() : planned(underWay);
    Map<List<String>, Claim> open = new LinkedHashMap<>();
    Set<List<String>> senders = new LinkedHashSet<>();
    for (Claim claim : claims) {
      open.put(place(claim.resource(), claim.node()), claim);
    }
    // A migration may still be running on its source node. Add a claim for that node, so that the
    // plan probes or stops the resource there.
    for (Claim claim : claims) {
      claim
          .sender()
          .ifPresent(source -> {
            senders.add(place(claim.resource(), source));
            open.putIfAbsent(
                place(claim.resource(), source),
                Claim.of(claim.resource(), source, Claim.Role.LEFT, ""));
          });
    }
    // Also collect the sources of the migrations in the ledger. A stop normally ends the source's
    // claim, but maintenance can forbid that stop. A probe must then end the claim.
    underWay.migrations().forEach(one -> senders.add(place(one.resource(), one.source())));
    open.keySet().removeAll(planned);
    open.forEach((place, claim) -> all.add(claim, senders.contains(place)));
    return all;
  }

  /** A copy that treats the resources of the given claims as active, and does not probe them. */
  public OpenClaims assumingActive(List<Open> more) {
    return new OpenClaims(
        underWay,
        probed.stream().filter(one -> !more.contains(one)).toList(),
        Stream.concat(possiblyActive.stream(), more.stream()).toList(),
        unheard);
  }

  /**
   * Makes up a claim wherever a migrating resource might have arrived just after a probe found
   * nothing. The plan checks such a claim with a new probe.
   */
  private static Stream<Claim> unproven(LedgerEntriesForPlanning underWay) {
    return underWay.earlyProbes().stream()
        .filter(probe -> !probe.isOpen() && underWay.canFence())
        .map(probe -> Claim.of(probe.call().resource(), probe.call().node(), Claim.Role.LEFT, ""));
  }

  /**
   * The claims that will end anyway, each as a pair of resource and node. A migration, a running
   * operation or a planned stop will end each of these claims.
   */
  private static Set<List<String>> planned(LedgerEntriesForPlanning underWay) {
    Set<List<String>> places = new LinkedHashSet<>();
    underWay.single().stream()
        .filter(one -> one.call().changesRole())
        .forEach(one -> places.add(place(one.call().resource(), one.call().node())));
    for (Migration migration : underWay.migrations()) {
      Stream.of(migration.source(), migration.target())
          .filter(node -> !underWay.isDown(node))
          .filter(node ->
              node.equals(migration.source())
                  ? !migration.isHalted(underWay)
                  : !migration.hasArrived())
          .forEach(node -> places.add(place(migration.resource(), node)));
    }
    for (PossiblyActiveResource candidate : underWay.possiblyActive()) {
      candidate
          .openNodes(underWay)
          .forEach(node -> places.add(place(candidate.call().resource(), node)));
    }
    return places;
  }

  private static List<String> place(String resource, NodeName node) {
    return List.of(resource, NodeName.key(node.value()));
  }

  private void add(Claim claim, boolean isSender) {
    Node node = underWay.present().node(claim.node().value());
    if (node == null || claim.resource().equals(Claim.ANY)) {
      return;
    }
    // Find the claimed resource. In a clone that is still configured, ignore orphaned instances.
    Optional<Resource> resource =
        Stream.concat(
                underWay.subjects().on(claim.resource(), node).stream(),
                underWay.subjects().named(claim.resource()).stream())
            .filter(one -> !one.orphan() || (one.top().orphan() && node.claims(one)))
            .findFirst();
    if (resource.isEmpty()) {
      return;
    }
    Element history =
        ResourceHistoryElements.of(underWay.present().cib(), claim.resource(), claim.node());
    if (underWay.hasArrivedOutdated(claim, resource.get(), history)) {
      possiblyActive.add(new Open(claim, resource.get(), node, true));
      return;
    }
    boolean sends = isSender || hasSentUnseen(claim, history);
    if (!sends
        && isShown(underWay, claim, node)
        && (!mayLoseWitness(claim) || isActive(claim, history))) {
      return;
    }
    Open open = new Open(claim, resource.get(), node, ObservedRole.last(history).isPresent());
    if (underWay.isDown(claim.node())) {
      // The node is down, but only a fencing ends its claim. Skip the target of an unfinished
      // migration: the source could still send the resource there, so even a fencing is no proof.
      if (resource.get().needsFencing() && claim.sender().isEmpty()) {
        possiblyActive.add(open);
      }
    } else if (node.isMember() && node.unclean()) {
      // The node will be fenced, which ends the claim. In a clone with notifications, count the
      // resource as active anyway, so that the other instances are notified of its stop.
      if (resource.get().top().notifies()) {
        possiblyActive.add(open);
      }
    } else if (hasFailedProbe(
        claim.resource(), sends ? Optional.of(claim.node()) : claim.sender())) {
      possiblyActive.add(open);
    } else if (sends || asksForProbe(underWay, open, history)) {
      probed.add(open);
    } else {
      addFailed(open, history);
    }
  }

  /**
   * Whether the ledger has an operation that could change the history that confirms this claim.
   * This checks the resource and, after a migration from a guest, the guest's VM or container.
   */
  private boolean mayLoseWitness(Claim claim) {
    Stream<String> machine =
        claim.sender().stream()
            .flatMap(source -> Stream.ofNullable(underWay.present().node(source.value())))
            .flatMap(source -> source.machine().stream())
            .map(Resource::nameOnNodes);
    return Stream.concat(Stream.of(claim.resource()), machine)
        .anyMatch(name -> !underWay.entriesOf(name).isEmpty());
  }

  /**
   * Whether the history ends with a successful {@code migrate_to} that the ledger has missed, as
   * after a restart of all nodes. The ledger would not allow the rest of that migration, so the
   * node is probed instead.
   */
  private static boolean hasSentUnseen(Claim claim, Element history) {
    return claim.role() != Claim.Role.LEFT
        && ObservedRole.last(history)
            .filter(last -> last.task() == Task.MIGRATE_TO && last.isAsExpected())
            .isPresent();
  }

  /**
   * Whether the probe on a migration's source has failed. Then only a stop on the source can prove
   * that the migration has ended.
   */
  private boolean hasFailedProbe(String resource, Optional<NodeName> source) {
    return source
        .flatMap(node -> underWay.subjects().last(resource, underWay.subjects().node(node)))
        .filter(last -> last.isProbe() && last.rc() != OcfResult.PENDING && !last.isClean())
        .isPresent();
  }

  /**
   * Handles a claim whose history ends with a failure or a migration. Plans a probe unless a
   * recovery or migration ends the claim. An unmanaged resource or failed monitor counts as active.
   */
  private void addFailed(Open open, Element history) {
    OperationRecord last = ObservedRole.last(history).orElseThrow();
    Optional<Resource> active =
        underWay.subjects().named(open.claim.resource()).stream()
            .filter(one -> one.status().running().contains(open.node))
            .findFirst();
    // Skip the claim if the plan completes a migration or recovers the resource. Either ends it.
    if ((last.task().migrates() && (last.isAsExpected() || active.isPresent()))
        || active.filter(one -> one.status().managed() && one.status().stopFirst()).isPresent()) {
      return;
    }
    boolean probeHasFailed =
        last.task() == Task.MONITOR && !last.isAsExpected() && !findsActive(last);
    boolean untouchable = active.filter(one -> !one.status().managed()).isPresent();
    (probeHasFailed || untouchable ? possiblyActive : probed).add(open);
  }

  private static boolean findsActive(OperationRecord probe) {
    int rc = OcfResult.withoutDegradation(probe.rc());
    return probe.isDone() && (rc == OcfResult.OK || rc == OcfResult.PROMOTED);
  }

  private static boolean isShown(LedgerEntriesForPlanning underWay, Claim claim, Node node) {
    return underWay.subjects().named(claim.resource()).stream()
        .filter(one -> one.status().running().contains(node))
        .anyMatch(
            one -> claim.role() != Claim.Role.PROMOTED || one.status().role() == Role.PROMOTED);
  }

  private static boolean isActive(Claim claim, Element history) {
    return ObservedRole.of(claim.node(), history, _ -> false)
        .flatMap(ObservedRole::role)
        .isPresent();
  }

  /**
   * Whether a probe should resolve a claim. False if the history ends with a failure or a
   * migration. The plan needs that last entry to recover the resource, and a probe would overwrite
   * it.
   */
  private static boolean asksForProbe(
      LedgerEntriesForPlanning underWay, Open open, Element history) {
    ClusterState present = underWay.present();
    return switch (ObservedRole.last(history).map(OperationRecord::task).orElse(Task.OTHER)) {
      case MIGRATE_TO, MIGRATE_FROM -> false;
      case MONITOR, STOP, DEMOTE ->
          ObservedRole.of(
                  open.claim.node(),
                  history,
                  operation ->
                      IgnoredFailures.include(
                          ResolvedConfiguration.of(present.cib(), present.now()),
                          history.id(),
                          operation))
              .filter(seen -> seen.refutes(open.claim))
              .isPresent();
      default -> true;
    };
  }
}
