package io.systole.protocol.controller;

import static io.systole.protocol.controller.Samples.with;
import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.operation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.io.Resources;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionPhase;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.join.JoinPhase;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.leadership.LeadershipEffect;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.EarlyFencing;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.ParticipationEffect;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.planning.NeedForNewPlan;
import io.systole.protocol.planning.PlanStage;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.proposals.ProposalsEffect;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.status.StatusEffect;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePMap;

/**
 * The files in {@code routes} list the receivers of each event and effect in a DC that runs a plan.
 * The machines do not act here. {@code -Dsystole.routes.write=true} writes the files anew.
 */
class RoutesTest {
  private static final Path FOLDER =
      Path.of("src/test/resources/io/systole/protocol/controller/routes");

  private final TestCluster cluster = busy();
  private ControllerState state = cluster.dc().state();
  private final Samples samples;

  RoutesTest() throws GraphException {
    LedgerEntry intent = state.ledger().underWay().getFirst();
    Order order = state.orders().outstanding().values().iterator().next();
    Element web = Element.of("primitive", "id", "web");
    Element plan =
        TestGraphs.unordered(
            operation(1, "db", "start", 1),
            event(2, "stonith", 2),
            event(3, "do_shutdown", 2),
            event(4, "lrm_delete", 2).plus(web),
            event(5, "clear_failcount", 2).plus(web),
            Element.of("pseudo_event", "id", "6", "operation", LedgerXmlNames.RELEASE)
                .plus(Element.of(LedgerXmlNames.ENTRY, LedgerXmlNames.ACTION, "1")));
    Map<Class<?>, List<?>> given = new HashMap<>();
    given.put(boolean.class, List.of(true, false));
    given.put(Boolean.class, List.of(true, false));
    given.put(int.class, List.of(1));
    given.put(long.class, List.of(1L));
    given.put(Long.class, List.of(1L));
    given.put(String.class, List.of("n2"));
    given.put(Duration.class, List.of(Duration.ofSeconds(7)));
    given.put(NodeName.class, List.of(node(2)));
    given.put(Epoch.class, List.of(state.seen()));
    given.put(View.class, List.of(state.join().view().orElseThrow()));
    given.put(Cib.class, List.of(cluster.cib));
    given.put(CibEdit.class, List.of(new CibEdit.Bump()));
    given.put(Element.class, List.of(order.operation()));
    given.put(TransitionKey.class, List.of(intent.key()));
    given.put(LedgerEntry.class, List.of(intent));
    given.put(Order.class, List.of(order));
    given.put(HeldCib.class, List.of(state.join().held().orElseThrow()));
    given.put(Votes.class, List.of(Votes.NONE));
    given.put(TermDecision.class, List.of(TermDecision.OF_QUORUM));
    given.put(TransitionGraph.class, List.of(GraphReader.read(plan)));
    given.put(GraphAction.class, GraphReader.read(plan).actions().values().asList());
    given.put(
        Timer.class, Stream.of(Timer.Kind.values()).map(k -> timer(k, intent.key())).toList());
    given.put(PlannerEvent.class, List.of(new PlannerEvent.OrderSent()));
    given.put(LedgerEvent.class, List.of(new LedgerEvent.PlanDropped()));
    given.put(ProposalsEvent.class, List.of(new ProposalsEvent.Rested()));
    samples = new Samples(given);
  }

  /** Three nodes whose DC waits for the start of a resource. */
  static TestCluster busy() {
    TestCluster cluster = new TestCluster(3);
    cluster.executorsAnswer = false;
    cluster.scheduler =
        _ -> TestGraphs.graph(operation(1, "db", "start", 1)).with("cluster-delay", "70s");
    return cluster.start(1, 2, 3);
  }

  private static Timer timer(Timer.Kind kind, TransitionKey key) {
    return switch (kind) {
      case OPERATION, PENDING_ENTRY -> Timer.of(kind, key);
      case FENCING, RETURN_LIMIT, DEVICE_RETRY -> Timer.of(kind, node(2));
      case DAEMON_LIMIT -> Timer.of(LocalDaemon.CIB);
      default -> Timer.of(kind);
    };
  }

  @Test
  void eventsOfTheShell() throws IOException {
    check("events", routes(ControllerEvent.class, EventRoutes::route));
  }

  @Test
  void effectsOfRounds() throws IOException {
    check(
        "rounds",
        routes(ElectionEffect.class, RoundRoutes::ofElection)
            + routes(JoinEffect.class, RoundRoutes::ofJoin)
            + routes(LeadershipEffect.class, RoundRoutes::ofLeadership));
  }

  @Test
  void effectsOfNodes() throws IOException {
    check(
        "nodes",
        routes(ParticipationEffect.class, NodeRoutes::ofSelf)
            + routes(NodesEffect.class, NodeRoutes::ofPeers));
  }

  @Test
  void effectsOfPlans() throws IOException {
    check(
        "plans",
        routes(PlannerEffect.class, PlanRoutes::ofPlanner)
            + routes(TransitionEffect.class, PlanRoutes::ofTransition));
  }

  @Test
  void effectsOfOrders() throws IOException {
    check(
        "orders",
        routes(LedgerEffect.class, OrderRoutes::ofLedger)
            + routes(OrdersEffect.class, OrderRoutes::ofOrders));
  }

  @Test
  void effectsOfTheStatus() throws IOException {
    check(
        "status",
        routes(StatusEffect.class, StatusRoutes::ofStatus)
            + routes(ProposalsEffect.class, StatusRoutes::ofProposals));
  }

  @Test
  void observations() throws IOException {
    check(
        "observations",
        Stream.of(
                new ControllerEvent.VotesNotStored(),
                samples.of(ControllerEvent.Executed.class).getFirst())
            .map(event -> route(event, (to, one) -> AfterEventSteps.after(to, one, state)))
            .collect(Collectors.joining()));
  }

  /** Else the writes of a busy ledger could follow each other, and hold the result back. */
  @Test
  void anEarlyFencingIsReleasedAfterItsFirstOrdersAndBeforeTheNextWrite() {
    state = with(state, "nodes.early", new EarlyFencing(1, Optional.of(node(2)), Optional.empty()));
    TransitionKey sent = state.ledger().underWay().getFirst().key();
    ControllerState before = with(state, "ledger.writes.unsent", ImmutableSet.of(sent));

    String routes =
        route(
            new ControllerEvent.VotesNotStored(),
            (to, one) -> AfterEventSteps.after(to, one, before));

    assertEquals("  Nodes: PlanStarted", routes.lines().skip(1).findFirst().orElseThrow());
  }

  /** {@link AfterEventSteps#after} gives the reason for each of these. */
  @ParameterizedTest
  @CsvSource({
    "Nodes: PlanStarted, Nodes: TermEnded",
    "Nodes: TermEnded, Nodes: JoinObserved",
    "Leadership: RoundObserved, Election: EpochSeen",
    "Leadership: SynchronisationObserved, Election: EpochSeen",
    "Election: EpochSeen, Status: DevicesDue",
    "Status: DevicesDue, Planner: CibCaughtUp",
    "Planner: CibCaughtUp, Ledger: DispatchDue",
    "Ledger: DispatchDue, Planner: RunObserved",
    "Planner: RunObserved, Planner: AskDue.*true.",
    "Planner: AskDue.*true., Status: AttributesDue",
    "Status: AttributesDue, Nodes: FaultsObserved",
    "Nodes: FaultsObserved, Proposals: FlushDue",
    "Nodes: FaultsObserved, Planner: AskDue.*false.",
    "Leadership: RoundObserved, Nodes: VotingChanged"
  })
  void anObservationPrecedesThoseThatDependOnIt(String first, String second) {
    state =
        with(
            state,
            "ledger.writes.unsent",
            ImmutableSet.of(state.ledger().underWay().getFirst().key()));
    ControllerState before = state;
    // No real controller is in this state, in which each step has something to show.
    state = with(state, "nodes.early", new EarlyFencing(0, Optional.of(node(2)), Optional.empty()));
    state = with(state, "status.replica.synchronised", false);
    state =
        with(
            state,
            "leadership.decided.decision",
            TermDecision.none(new ReasonForNoTerm("", "", ReasonForNoTerm.Awaits.FENCING)));
    state = with(state, "join.round.stage", JoinStage.SYNCHRONISING);
    state = with(state, "election.seen", new Epoch(0, node(1)));
    state = with(state, "election.phase", ElectionPhase.VOTING);
    ControllerState running = state;
    state = with(state, "ledger.open", false);
    state = with(state, "planner.stage", PlanStage.IDLE);
    state = with(state, "planner.demand.level", NeedForNewPlan.Level.OUTDATED);
    if (first.endsWith("PlanStarted")) {
      state = running;
    }

    String steps =
        route(
            new ControllerEvent.VotesNotStored(),
            (to, one) -> AfterEventSteps.after(to, one, before));

    assertTrue(
        Pattern.compile(first + "(\\(.*)?\\n(.*\\n)*  " + second + "(\\(.*)?\\n")
            .matcher(steps)
            .find(),
        steps);
  }

  @Test
  void routesOfADcInTrouble() throws IOException {
    LedgerEntry intent = state.ledger().underWay().getFirst();
    LedgerEntry.Call call = intent.call();
    LedgerEntry absent =
        new LedgerEntry(
            new TransitionKey(2, 1, 0, "earlier"),
            new LedgerEntry.Call("web", call.agent(), "start", 0, node(4), node(4)),
            LedgerEntry.Stage.OPEN,
            false,
            intent.details());
    TermDecision none =
        TermDecision.none(new ReasonForNoTerm("", "", ReasonForNoTerm.Awaits.FENCING));
    state = with(state, "ledger.entries", TreePMap.singleton(absent.key(), absent));
    state = with(state, "leadership.decided.decision", none);
    state = with(state, "participation.daemons.connected", ImmutableSortedSet.of());
    state =
        with(
            state,
            "join.round.phases",
            ImmutableSortedMap.of(
                node(1),
                JoinPhase.CONFIRMED,
                node(2),
                JoinPhase.WELCOMED,
                node(3),
                JoinPhase.NONE));

    check(
        "trouble",
        route(new NodesEffect.ReviewTerm(), NodeRoutes::ofPeers)
            + routes(PlannerEffect.AskScheduler.class, PlanRoutes::ofPlanner)
            + routes(JoinEffect.Synchronise.class, RoundRoutes::ofJoin)
            + routes(StatusEffect.PassResult.class, StatusRoutes::ofStatus));
  }

  @Test
  void aDcRestsOnlyWithoutPlanAndFencing() {
    ControllerState resting = with(state, "planner.stage", PlanStage.IDLE);
    PlannedFencingInProgress task = samples.of(PlannedFencingInProgress.class).getFirst();

    assertTrue(resting.isRestingDc());
    assertFalse(state.isRestingDc());
    assertFalse(
        with(resting, "nodes.dcRound.fencing", ImmutableSortedMap.of(node(2), task)).isRestingDc());
  }

  private <T> String routes(Class<T> type, BiConsumer<Router, T> route) {
    return samples.of(type).stream()
        .map(one -> route(one, route))
        .distinct()
        .collect(Collectors.joining());
  }

  private <T> String route(T input, BiConsumer<Router, T> route) {
    List<String> lines = new ArrayList<>(List.of(Samples.text(input)));
    Router.Delivery noted =
        new Router.Delivery() {
          @Override
          public <S, E, F> Step<S, F> step(Machine<S, E, F> machine, S before, E event) {
            String receiver = event.getClass().getEnclosingClass().getSimpleName();
            lines.add("  " + receiver.replace("Event", ": ") + Samples.text(event));
            return Step.to(before, List.of());
          }
        };
    ControllerConstants constants =
        new ControllerConstants(node(1), ImmutableSortedMap.of(node(1), "1"), "run-n1-1");
    Router router = new Router(Machines.of(constants), state, noted);
    router.run(() -> route.accept(router, input));
    router.effects().forEach(effect -> lines.add("  shell: " + Samples.text(effect)));
    return String.join("\n", lines) + "\n";
  }

  private static void check(String name, String routes) throws IOException {
    if (Boolean.getBoolean("systole.routes.write")) {
      Files.writeString(FOLDER.resolve(name + ".txt"), routes);
      return;
    }
    assertEquals(
        Resources.toString(
            Resources.getResource(RoutesTest.class, "routes/" + name + ".txt"), UTF_8),
        routes);
  }
}
