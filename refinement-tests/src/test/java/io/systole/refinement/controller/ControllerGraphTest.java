package io.systole.refinement.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.kernel.NodeName;
import io.systole.protocol.leadership.Leadership;
import io.systole.protocol.leadership.LeadershipEffect;
import io.systole.protocol.leadership.LeadershipEvent;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.nodes.NodesEffect;
import io.systole.protocol.nodes.NodesEvent;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.Participation;
import io.systole.protocol.nodes.ParticipationEffect;
import io.systole.protocol.nodes.ParticipationEvent;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.operations.Orders;
import io.systole.protocol.operations.OrdersEffect;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.operations.OrdersState;
import io.systole.protocol.planning.Planner;
import io.systole.protocol.planning.PlannerEffect;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.proposals.ProposalQueue;
import io.systole.protocol.proposals.Proposals;
import io.systole.protocol.proposals.ProposalsEffect;
import io.systole.protocol.proposals.ProposalsEvent;
import io.systole.protocol.signs.Signs;
import io.systole.protocol.streaks.Streaks;
import io.systole.refinement.alphabet.AlphabetComposition;
import io.systole.refinement.alphabet.AlphabetComposition.Subject;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Each machine of the controller has the graphs of its specification. */
class ControllerGraphTest implements GraphTests {

  private static final NodeName SELF = AlphabetComposition.NAMES.nodes().getFirst();

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        nodes(), participation(), orders(), planning(), proposals(), terms(), signs(), streaks());
  }

  private static GraphCheck nodes() {
    return GraphCheck.onAlphabets(
        "nodes",
        _ -> new Subject<>(new Nodes(SELF), NodesState.INITIAL, NodesEvent.class),
        NodesEvent.class,
        NodesEffect.class);
  }

  private static GraphCheck participation() {
    return GraphCheck.onAlphabets(
        "participation",
        _ ->
            new Subject<>(
                new Participation(), ParticipationState.INITIAL, ParticipationEvent.class),
        ParticipationEvent.class,
        ParticipationEffect.class);
  }

  private static GraphCheck signs() {
    return GraphCheck.onAlphabets(
        "signs",
        _ -> new Subject<>(new Signs(SELF, 3), Signs.State.INITIAL, Signs.Event.class),
        Signs.Event.class,
        Signs.Effect.class);
  }

  private static GraphCheck streaks() {
    return GraphCheck.onAlphabets(
        "streaks",
        _ -> new Subject<>(new Streaks(), Streaks.State.INITIAL, Streaks.Event.class),
        Streaks.Event.class,
        Streaks.Effect.class);
  }

  private static GraphCheck orders() {
    return GraphCheck.onAlphabets(
        "orders",
        _ -> new Subject<>(new Orders(SELF, 1), OrdersState.INITIAL, OrdersEvent.class),
        OrdersEvent.class,
        OrdersEffect.class);
  }

  private static GraphCheck planning() {
    return GraphCheck.onAlphabets(
        "planning",
        _ -> new Subject<>(new Planner(), PlannerState.INITIAL, PlannerEvent.class),
        PlannerEvent.class,
        PlannerEffect.class);
  }

  private static GraphCheck proposals() {
    return GraphCheck.onAlphabets(
        "proposals",
        _ -> new Subject<>(new Proposals(2), ProposalQueue.NONE, ProposalsEvent.class),
        ProposalsEvent.class,
        ProposalsEffect.class);
  }

  private static GraphCheck terms() {
    return GraphCheck.onAlphabets(
        "terms", ControllerGraphTest::leadership, LeadershipEvent.class, LeadershipEffect.class);
  }

  private static Subject<?, ?, ?> leadership(Bounds bounds) {
    NodeList listed =
        new NodeList(
            ImmutableSortedMap.copyOf(
                Maps.toMap(NodeNumbering.count(bounds.number("Size")).all(), _ -> "id")),
            bounds.text("Minority").equals("TRUE"),
            Duration.ofSeconds(1));
    Optional<Votes> stored =
        Optional.of(Votes.NONE).filter(_ -> bounds.text("Readable").equals("TRUE"));
    return new Subject<>(
        new Leadership(SELF, listed), LeadershipState.initial(stored), LeadershipEvent.class);
  }
}
