package io.systole.protocol.operations;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Sets;
import io.systole.cib.history.Claim;
import io.systole.cib.history.Claim.Role;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.RefusedOrder;
import io.systole.cib.history.RefusedOrder.Cause;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which waiting orders the claims allow. No plan can bypass these rules.
 *
 * <p>Spec: {@code Overlaps}, {@code AwaitsReport} and {@code Objection} of ClaimRules.
 */
final class ClaimGuard {

  private final Claims claims;
  private final ClaimCheckInputs around;

  private final ListMultimap<String, LedgerEntry> entries =
      MultimapBuilder.treeKeys().arrayListValues().build();

  ClaimGuard(ClaimTracker holdings, Collection<LedgerEntry> entries) {
    this.claims = holdings.claims();
    this.around = holdings.around();
    entries.forEach(this::take);
  }

  void take(LedgerEntry intent) {
    if (isDecisive(intent.call())) {
      entries.put(ActiveInstanceLimits.configuredId(intent.call().resource()), intent);
    }
  }

  /** Whether the operation's result can create or end a claim. */
  static boolean isDecisive(LedgerEntry.Call call) {
    return call.isClaimed() && (call.changesRole() || call.isProbe());
  }

  /**
   * Whether the order must wait for another operation of the same resource on the same node. A
   * start, promotion or migration must run alone, or a result could show an outdated state.
   */
  boolean overlaps(LedgerEntry order) {
    LedgerEntry.Call call = order.call();
    if (!isDecisive(call)) {
      return false;
    }
    Set<NodeName> own = ends(order);
    return own.stream().anyMatch(node -> isAwaited(call.resource(), node))
        || (call.activates() && own.stream().anyMatch(this::isBooting))
        || entriesOf(call)
            .filter(other -> other.isOpen() && other.call().resource().equals(call.resource()))
            .filter(other -> call.activates() || other.call().activates())
            .anyMatch(other -> !Sets.intersection(own, ends(other)).isEmpty());
  }

  /** Whether the order must wait until a remote node reports which resources it holds. */
  boolean awaitsReport(LedgerEntry order) {
    LedgerEntry.Call call = order.call();
    return call.isClaimed()
        && claims
            .ofId(Claim.ANY)
            .anyMatch(
                any -> around.allowed().waitsFor(any.node(), call.resource(), call.operation()));
  }

  Optional<RefusedOrder> objection(LedgerEntry order) {
    LedgerEntry.Call call = order.call();
    if (!call.activates() || !call.isClaimed()) {
      return Optional.empty();
    }
    ActiveInstanceLimits.Allowance allowed = around.allowed().of(call.resource());
    if (allowed.needsFencing() && !call.migrates() && !around.unfenced().isEmpty()) {
      return refusal(call, Cause.UNFENCED, around.unfenced().stream());
    }
    NodeName target = Claim.spelling(order.target());
    // If the CIB's status is lost, a new DC looks for a migrated resource only on the nodes that
    // the configuration permits as targets. So refuse a migration to any other node.
    if (call.is(Task.MIGRATE_TO)
        && around.allowed().nodes().contains(target)
        && !around.allowed().mayArrive(call.resource(), target)) {
      return refusal(call, Cause.TARGET, Stream.of(target));
    }
    Set<NodeName> ends = ends(order);
    // A virtual machine cannot run inside itself. Starting it on its own guest node would leave a
    // claim there, and that claim would block a start on any other node.
    Set<NodeName> inside =
        Sets.filter(ends, node -> call.resource().equals(around.allowed().machines().get(node)));
    if (!inside.isEmpty()) {
      return refusal(call, Cause.INSTANCES, inside.stream());
    }
    Predicate<Claim> isAlike =
        claim -> allowed.anonymous() || claim.resource().equals(call.resource());
    Map<Boolean, List<Claim>> isOwn =
        held(call)
            .collect(
                Collectors.partitioningBy(
                    claim -> ends.contains(claim.node()) && isAlike.test(claim)));
    List<Claim> own = requireNonNull(isOwn.get(true));
    List<Claim> others = requireNonNull(isOwn.get(false));
    if (call.is(Task.MIGRATE_TO) && own.stream().anyMatch(ClaimGuard::isPromoted)) {
      return refusal(
          call, Cause.PROMOTED, own.stream().filter(ClaimGuard::isPromoted).map(Claim::node));
    }
    List<Claim> promoted = others.stream().filter(ClaimGuard::isPromoted).toList();
    if (call.is(Task.PROMOTE) && count(promoted, allowed) >= allowed.promoted()) {
      return refusal(call, Cause.PROMOTED, promoted.stream().map(Claim::node));
    }
    // Promoting an instance that already runs here does not raise the number of instances.
    if (call.is(Task.PROMOTE) && own.stream().anyMatch(claim -> claim.role() != Role.LEFT)) {
      return Optional.empty();
    }
    List<Claim> active =
        others.stream()
            .filter(isAlike)
            .filter(claim -> claim.role() != Role.LEFT || !call.migrates())
            .toList();
    return count(active, allowed) >= allowed.instances()
        ? refusal(call, Cause.INSTANCES, active.stream().map(Claim::node))
        : Optional.empty();
  }

  /**
   * Whether a refusal is only temporary, and so is not reported. A migrating clone instance has
   * claims on two nodes, so the clone seems to have too many instances until the migration ends.
   */
  boolean excuses(RefusedOrder refused, LedgerEntry.Call call) {
    return refused.cause() == Cause.INSTANCES
        && around.allowed().of(call.resource()).instances() > 1
        && entriesOf(call).anyMatch(entry -> entry.call().migrates());
  }

  /** Whether the guest's virtual machine is starting. Until it runs, claims there would be lost. */
  private boolean isBooting(NodeName guest) {
    String machine = around.allowed().machines().get(guest);
    return machine != null
        && entries.get(ActiveInstanceLimits.configuredId(machine)).stream()
            .anyMatch(one ->
                one.isOpen() && one.call().is(Task.START) && one.call().resource().equals(machine));
  }

  private boolean isAwaited(String resource, NodeName node) {
    return claims
        .get(resource, node)
        .flatMap(Claim::sender)
        .filter(sender -> around.counts(resource, sender))
        .isPresent();
  }

  private Stream<Claim> held(LedgerEntry.Call call) {
    Stream<Claim> coming =
        entriesOf(call)
            .filter(entry -> entry.isOpen() && entry.call().activates())
            .map(ClaimTracker::madeBy);
    return Stream.concat(
            claims.ofAllInstances(ActiveInstanceLimits.configuredId(call.resource())), coming)
        .filter(claim -> around.counts(claim.resource(), claim.node()));
  }

  private Stream<LedgerEntry> entriesOf(LedgerEntry.Call call) {
    return entries.get(ActiveInstanceLimits.configuredId(call.resource())).stream();
  }

  private static Set<NodeName> ends(LedgerEntry intent) {
    return ImmutableSet.of(Claim.spelling(intent.call().node()), Claim.spelling(intent.target()));
  }

  private static boolean isPromoted(Claim claim) {
    return claim.role() == Role.PROMOTED;
  }

  private static long count(List<Claim> claims, ActiveInstanceLimits.Allowance allowed) {
    return claims.stream()
        .map(claim -> claim.node() + " " + (allowed.anonymous() ? "" : claim.resource()))
        .distinct()
        .count();
  }

  private static Optional<RefusedOrder> refusal(
      LedgerEntry.Call call, Cause cause, Stream<NodeName> others) {
    return Optional.of(
        new RefusedOrder(
            call.resource(),
            call.operation(),
            call.node(),
            cause,
            ImmutableSortedSet.copyOf(others.toList())));
  }
}
