package io.systole.refinement.recovery;

import static io.systole.refinement.recovery.LedgerScenario.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.history.Claim;
import io.systole.cib.history.Claim.Role;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.cib.resources.ActiveInstanceLimits.Allowance;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ClaimCheckInputs;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.refinement.recovery.LedgerScenario.Mark;
import io.systole.refinement.recovery.LedgerScenario.Order;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The scenarios of {@code Ledger!WithClaims}. */
final class ClaimScenarios {

  private static final String A = "a";
  private static final String MACHINE = "vm";
  private static final Allowance ONCE = ActiveInstanceLimits.NONE.other();
  private static final Allowance TWICE = new Allowance(2, 1, false, true);
  private static final ImmutableSortedSet<NodeName> ALL = nodes(1, 2, 3);
  private static final ImmutableSortedSet<NodeName> NOBODY = nodes();
  private static final ImmutableSortedMap<String, ImmutableSortedSet<NodeName>> TARGETS =
      ImmutableSortedMap.of(A, nodes(1, 2));

  private ClaimScenarios() {}

  static Optional<LedgerScenario> named(String name) {
    return ofLimits(name).or(() -> ofMigrations(name));
  }

  private static Optional<LedgerScenario> ofLimits(String name) {
    return switch (name) {
      case "twice" ->
          scenario(
              List.of(order(A, "stop", 1), order(A, "start", 2)),
              inherits(List.of(), List.of(started(A, 1)), allowing(ONCE)),
              answer(A, 1, Optional.empty(), 1),
              confirms(1));
      case "roles" ->
          scenario(
              List.of(order(A, "demote", 1), order(A, "promote", 2)),
              inherits(
                  List.of(started(A, 2)),
                  List.of(started(A, 1).in(Role.PROMOTED)),
                  allowing(TWICE)),
              answer(A, 1, Optional.of(Role.STARTED), 1));
      case "unique" ->
          scenario(
              List.of(order("a:0", "promote", 1), order("a:1", "start", 1)),
              inherits(List.of(started("a:0", 1)), List.of(), allowing(ONCE)),
              finds("a:1", 2, Role.PROMOTED));
      case "renamed" ->
          scenario(
              List.of(order(A, "demote", 1)),
              inherits(
                  List.of(started("a:1", 1).in(Role.PROMOTED), started("a:1", 2).in(Role.PROMOTED)),
                  List.of(),
                  allowing(ONCE)),
              reads(allowed(new Allowance(1, 1, true, true), ALL), ALL),
              answer(A, 1, Optional.of(Role.STARTED), 1));
      case "risks" ->
          scenario(
              List.of(order(A, "start", 1)),
              inherits(
                  List.of(started(A, 2), started(Claim.ANY, 3)),
                  List.of(),
                  new ClaimCheckInputs(allowed(ONCE, ALL), nodes(1), nodes(2))),
              reads(allowed(new Allowance(1, 1, false, false), ALL), nodes(1)),
              reads(allowed(ONCE, nodes(1)), nodes(1, 3)),
              confirms(2));
      case "nested" ->
          scenario(
              List.of(order(MACHINE, "start", 3)),
              inherits(List.of(started(MACHINE, 1)), List.of(started(MACHINE, 3)), withGuest()));
      case "booting" ->
          scenario(
              List.of(order(MACHINE, "start", 1), order(A, "start", 3)),
              inherits(List.of(), List.of(), withGuest()));
      case "unheard" ->
          scenario(
              List.of(order(A, "start", 1), order(A, "promote", 2)),
              inherits(List.of(), List.of(started(Claim.ANY, 3)), awaiting(ONCE)),
              new LedgerEvent.SurroundingsRead(
                  awaiting(new Allowance(ActiveInstanceLimits.UNLIMITED, 1, false, true))),
              new LedgerEvent.SurroundingsRead(awaiting(ONCE, A)),
              confirms(3));
      case "guest" ->
          scenario(
              List.of(order(MACHINE, "stop", 1), order(A, "start", 2)),
              inherits(List.of(), List.of(started(A, 3), started(MACHINE, 1)), withGuest()),
              answer(MACHINE, 1, Optional.empty(), 1),
              finds(A, 3, Role.STARTED));
      default -> Optional.empty();
    };
  }

  private static Optional<LedgerScenario> ofMigrations(String name) {
    return switch (name) {
      case "arrival" ->
          scenario(
              List.of(migration(1, 2)),
              inherits(List.of(started(A, 1)), List.of(), allowing(ONCE)),
              confirms(1),
              confirms(2),
              new LedgerEvent.FencingOrdered(node(2), true),
              confirms(2));
      case "delivery" ->
          scenario(
              List.of(order(A, "stop", 2), order(A, "monitor", 3)),
              inherits(
                  List.of(
                      started(A, 2).delivered(Optional.of(node(3)), Claim.Arrival.FENCED_AGAIN)),
                  List.of(),
                  allowing(ONCE)),
              answer(A, 3, Optional.empty(), 2));
      case "barred" ->
          scenario(
              List.of(migration(1, 3)),
              inherits(List.of(started(A, 1)), List.of(), allowing(ONCE)));
      case "handover" ->
          scenario(
              List.of(migration(3, 2), order(A, "migrate_from", 2)),
              inherits(List.of(started(A, 3)), List.of(), allowing(ONCE)),
              answer(A, 3, Optional.of(Role.LEFT), 1));
      case "clone" ->
          scenario(
              List.of(migration(1, 2), order(A, "start", 3)),
              inherits(List.of(started(A, 1)), List.of(), allowing(TWICE)),
              finds(A, 1, Role.PROMOTED));
      default -> Optional.empty();
    };
  }

  private static Optional<LedgerScenario> scenario(
      List<Order> orders, LedgerEvent claims, LedgerEvent... events) {
    return Optional.of(LedgerScenario.claimed(orders, claims, events));
  }

  private static Order order(String resource, String operation, int node) {
    return new Order(resource, operation, node, Mark.NONE);
  }

  private static Order migration(int from, int to) {
    return new Order(A, "migrate_to", from, Mark.KEPT, to);
  }

  private static Claim started(String resource, int node) {
    return Claim.of(resource, node(node), Role.STARTED, "");
  }

  private static LedgerEvent inherits(
      List<Claim> recorded, List<Claim> found, ClaimCheckInputs around) {
    return new LedgerEvent.ClaimsInherited(
        ImmutableList.copyOf(recorded), ImmutableList.copyOf(found), around, 0);
  }

  private static LedgerEvent answer(String resource, int node, Optional<Role> role, int key) {
    return new LedgerEvent.ResourceSeen(
        new ObservedRole(resource, node(node), role, true, ""),
        Optional.of(LedgerScenario.key(key)));
  }

  private static LedgerEvent finds(String resource, int node, Role role) {
    return new LedgerEvent.ResourceSeen(
        new ObservedRole(resource, node(node), Optional.of(role), true, ""), Optional.empty());
  }

  private static LedgerEvent confirms(int node) {
    return new LedgerEvent.FencingConfirmed(node(node));
  }

  private static LedgerEvent reads(
      ActiveInstanceLimits allowed, ImmutableSortedSet<NodeName> present) {
    return new LedgerEvent.SurroundingsRead(new ClaimCheckInputs(allowed, present, NOBODY));
  }

  private static ClaimCheckInputs allowing(Allowance allowance) {
    return new ClaimCheckInputs(allowed(allowance, ALL), ALL, NOBODY);
  }

  private static ClaimCheckInputs awaiting(Allowance allowance, String... first) {
    ActiveInstanceLimits allowed =
        new ActiveInstanceLimits(
            "",
            allowed(allowance, ALL).resources(),
            ONCE,
            ImmutableSortedMap.of(),
            ImmutableSortedMap.of(node(3), ImmutableSortedSet.copyOf(first)),
            TARGETS,
            ALL);
    return new ClaimCheckInputs(allowed, nodes(1, 2), NOBODY);
  }

  private static ClaimCheckInputs withGuest() {
    ActiveInstanceLimits allowed =
        new ActiveInstanceLimits(
            "",
            ImmutableSortedMap.of(),
            ONCE,
            ImmutableSortedMap.of(node(3), MACHINE),
            ImmutableSortedMap.of(),
            TARGETS,
            ALL);
    return new ClaimCheckInputs(allowed, ALL, NOBODY);
  }

  private static ActiveInstanceLimits allowed(
      Allowance allowance, ImmutableSortedSet<NodeName> nodes) {
    return new ActiveInstanceLimits(
        "",
        allowance.equals(ONCE) ? ImmutableSortedMap.of() : ImmutableSortedMap.of(A, allowance),
        ONCE,
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        TARGETS,
        nodes);
  }

  private static ImmutableSortedSet<NodeName> nodes(int... numbers) {
    return ImmutableSortedSet.copyOf(IntStream.of(numbers).mapToObj(LedgerScenario::node).toList());
  }
}
