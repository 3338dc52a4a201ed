package io.systole.refinement.recovery;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.operations.OrderRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An element of {@code Ledger!Scenario}: a few orders, and the limits under which they compete.
 *
 * @param claims the event that gives the ledger its first claims, if the scenario has any
 * @param events each of these may happen once
 */
record LedgerScenario(
    ImmutableList<Order> orders,
    ImmutableList<OrderAdmissionLimits> limits,
    Optional<LedgerEvent> claims,
    ImmutableList<LedgerEvent> events) {
  static final int REMOTE = 3;

  private static final ImmutableSortedSet<NodeName> BOTH = ImmutableSortedSet.of(node(1), node(2));
  private static final OrderAdmissionLimits.Places ONE = new OrderAdmissionLimits.Places(1, false);
  private static final OrderAdmissionLimits.Places TWO = new OrderAdmissionLimits.Places(2, false);
  private static final OrderAdmissionLimits PLAIN = within(ONE, 0, -1);

  /** How an order differs from a plain one. */
  enum Mark {
    NONE,
    KEPT,
    URGENT,
    PREFERRED,
    RECURS
  }

  record Order(String resource, String operation, int node, Mark mark, int target) {
    Order(String resource, String operation, int node, Mark mark) {
      this(resource, operation, node, mark, node);
    }
  }

  static LedgerScenario named(String name) {
    return ClaimScenarios.named(name)
        .orElseGet(() ->
            new LedgerScenario(
                ordersOf(name), limitsOf(name), Optional.empty(), ImmutableList.of()));
  }

  /** Spec: {@code Ledger!Claimed}. */
  static LedgerScenario claimed(List<Order> orders, LedgerEvent claims, LedgerEvent... events) {
    return new LedgerScenario(
        ImmutableList.copyOf(orders),
        ImmutableList.of(within(TWO, 0, -1)),
        Optional.of(claims),
        ImmutableList.copyOf(events));
  }

  static NodeName node(int number) {
    return new NodeName(Integer.toString(number));
  }

  static TransitionKey key(int number) {
    return new TransitionKey(number, 1, 0, "dc");
  }

  /** Orders are numbered from 1. */
  OrderRequest request(int number) {
    Order order = orders.get(number - 1);
    LedgerEntry.Call call =
        new LedgerEntry.Call(
            order.resource(),
            agentOf(order.resource()),
            order.operation(),
            order.mark() == Mark.RECURS ? 10_000 : 0,
            node(order.node()),
            node(order.node() == REMOTE ? 1 : order.node()));
    LedgerEntry.Details details =
        new LedgerEntry.Details(
            "", 0, Duration.ZERO, ImmutableSortedMap.of("migrate_target", "" + order.target()));
    return new OrderRequest(
        new LedgerEntry(
            key(number), call, LedgerEntry.Stage.OPEN, order.mark() == Mark.KEPT, details),
        order.mark() == Mark.URGENT,
        order.mark() == Mark.PREFERRED ? 1 : 0);
  }

  private static ImmutableList<Order> ordersOf(String name) {
    return switch (name) {
      case "migration" ->
          ImmutableList.of(
              new Order("a", "migrate_to", 1, Mark.KEPT),
              new Order("b", "stop", REMOTE, Mark.NONE));
      case "notification" ->
          ImmutableList.of(new Order("a", "notify", REMOTE, Mark.KEPT), plain("a", "monitor"));
      case "turns" ->
          ImmutableList.of(
              new Order("a", "monitor", 1, Mark.PREFERRED),
              plain("b", "start"),
              new Order("c", "start", 1, Mark.PREFERRED));
      case "urgency" ->
          ImmutableList.of(
              plain("a", "start"), plain("b", "start"), new Order("a", "stop", 1, Mark.URGENT));
      case "busy" ->
          ImmutableList.of(plain("a", "notify"), plain("a", "notify"), plain("b", "notify"));
      case "lanes" ->
          ImmutableList.of(
              plain("a", "start"),
              new Order("a", "monitor", 1, Mark.RECURS),
              plain("connection", "start"));
      case "migrations" -> ImmutableList.of(plain("a", "migrate_to"), plain("b", "migrate_from"));
      case "absence" ->
          ImmutableList.of(new Order("a", "promote", 2, Mark.NONE), plain("device", "start"));
      default -> throw new IllegalArgumentException("there is no scenario " + name);
    };
  }

  private static ImmutableList<OrderAdmissionLimits> limitsOf(String name) {
    return switch (name) {
      case "turns" -> ImmutableList.of(within(new OrderAdmissionLimits.Places(1, true), 0, -1));
      case "busy" -> ImmutableList.of(within(TWO, 0, -1));
      case "lanes" -> ImmutableList.of(PLAIN, within(ONE, 1, -1));
      case "migrations" -> ImmutableList.of(within(TWO, 0, 1));
      case "absence" ->
          ImmutableList.of(
              within(ONE, 1, -1),
              new OrderAdmissionLimits(
                  ImmutableSortedSet.of(node(1)), false, PLAIN.places(), ONE, 1, -1),
              new OrderAdmissionLimits(BOTH, true, PLAIN.places(), ONE, 0, -1));
      default -> ImmutableList.of(PLAIN);
    };
  }

  private static Order plain(String resource, String operation) {
    return new Order(resource, operation, 1, Mark.NONE);
  }

  private static OrderAdmissionLimits within(
      OrderAdmissionLimits.Places places, int batch, int migrations) {
    return new OrderAdmissionLimits(
        BOTH, false, ImmutableSortedMap.of(), places, batch, migrations);
  }

  private static AgentName agentOf(String resource) {
    return switch (resource) {
      case "connection" -> AgentName.ocf("pacemaker", "remote");
      case "device" -> new AgentName("stonith", "", "fence_dummy");
      default -> AgentName.ocf("heartbeat", "Dummy");
    };
  }
}
