package io.systole.refinement.requests;

import static io.systole.refinement.graph.Composition.arguments;
import static io.systole.refinement.requests.RequestSteps.LOST;
import static io.systole.refinement.requests.RequestSteps.SELF;
import static io.systole.refinement.requests.RequestSteps.act;
import static io.systole.refinement.requests.RequestSteps.take;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FenceRequestEvent;
import io.systole.protocol.fencing.FenceRequestState;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.OperationId;
import io.systole.protocol.fencing.PeerQuestionMachine;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.requests.RequestsWorld.Call;
import io.systole.refinement.requests.RequestsWorld.Cluster;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * {@code spec/requests/Requests.tla}, made of the machines of a fencer's requests and questions.
 */
public final class RequestsComposition implements Composition<RequestsWorld> {

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Optional<Epoch> EPOCH = Optional.of(new Epoch(1, SELF));

  private final ImmutableList<Long> handles;
  private final ImmutableSet<NodeName> peers;
  private final ImmutableSortedSet<String> kinds;

  public RequestsComposition(Bounds bounds) {
    handles =
        bounds.set("Handles").stream().map(Long::valueOf).collect(ImmutableList.toImmutableList());
    peers =
        bounds.set("Peers").stream()
            .map(number -> RequestsWorld.name(Long.parseLong(number)))
            .collect(ImmutableSet.toImmutableSet());
    kinds = bounds.set("Kinds");
  }

  @Override
  public RequestsWorld initial() {
    return new RequestsWorld(
        FenceRequestState.INITIAL,
        PeerQuestionMachine.State.INITIAL,
        new Cluster(false, ImmutableSortedSet.of()),
        new RequestsWorld.Shell(
            ImmutableSortedSet.of(), ImmutableList.of(), ImmutableSortedMap.of()),
        new RequestsWorld.Clients(
            ImmutableList.of(),
            ImmutableSortedMap.copyOf(Maps.toMap(handles, _ -> ImmutableList.<String>of()))));
  }

  @Override
  public Map<String, Tla> variables(RequestsWorld world) {
    return world.variables();
  }

  @Override
  public void moves(RequestsWorld world, Composition.Moves<RequestsWorld> moves) {
    if (!world.shell().calls().isEmpty()) {
      call(world, world.shell().calls().getFirst(), moves);
      return;
    }
    moves.may("LevelsReceived", arguments(), take(world, new FenceRequestEvent.LevelsReceived()));
    ofCluster(world, moves);
    for (long handle : handles) {
      if (handle == world.clients().kinds().size() + 1) {
        arrive(world, handle, moves);
      }
      if (world.shell().timers().contains(handle) || !world.clients().endsOf(handle).isEmpty()) {
        may(
            world.fired(handle),
            handle,
            new FenceRequestEvent.WaitEnded(handle, situation(world)),
            moves);
      }
      if (world.shell().sent().containsKey(handle)) {
        peers.forEach(peer -> answer(world, handle, peer, moves));
      }
    }
  }

  private static void call(RequestsWorld world, Call call, Composition.Moves<RequestsWorld> moves) {
    long handle = call.handle();
    switch (call.type()) {
      case "Resume" ->
          may(world, handle, new FenceRequestEvent.WaitEnded(handle, situation(world)), moves);
      case "Relay" ->
          moves.may(
              "Relayed",
              arguments("h", Tla.of(handle)),
              act(
                  world,
                  new PeerQuestionMachine.Asked(
                      Long.toString(handle), RequestsWorld.name(call.node()))));
      default -> may(world, handle, new FenceRequestEvent.PeerFailed(handle, ""), moves);
    }
    if (call.type().equals("PassAnswer")) {
      may(world, handle, new FenceRequestEvent.PeerAnswered(handle, Element.of("fenced")), moves);
    }
  }

  private void ofCluster(RequestsWorld world, Composition.Moves<RequestsWorld> moves) {
    ImmutableSortedSet<NodeName> pending = world.cluster().pending();
    for (Set<NodeName> others : Sets.powerSet(peers)) {
      PeerQuestionMachine.Event event =
          new PeerQuestionMachine.MembersChanged(
              SortedCollections.with(ImmutableSortedSet.copyOf(others), SELF));
      for (boolean older : others.isEmpty() ? List.of(false, true) : List.of(false)) {
        moves.may(
            "ViewChanged",
            arguments("others", RequestsWorld.numbers(others), "older", Tla.of(older)),
            act(world.with(new Cluster(others.isEmpty() && !older, pending)), event));
      }
    }
    for (NodeName target : kinds.stream().map(RequestsComposition::target).distinct().toList()) {
      Set<NodeName> next = Sets.symmetricDifference(pending, ImmutableSet.of(target));
      moves.may(
          "HistoryChanged",
          arguments("target", Tla.of(RequestsWorld.number(target))),
          world.with(new Cluster(world.cluster().alone(), ImmutableSortedSet.copyOf(next))));
    }
  }

  private void arrive(RequestsWorld world, long handle, Composition.Moves<RequestsWorld> moves) {
    for (String kind : kinds) {
      if (kind.equals("question")) {
        for (NodeName node : Sets.union(peers, ImmutableSet.of(SELF))) {
          moves.may(
              "Asked",
              arguments("h", Tla.of(handle), "n", Tla.of(RequestsWorld.number(node))),
              act(world.arrived(kind), new PeerQuestionMachine.Asked(Long.toString(handle), node)));
        }
      } else {
        Aim aim =
            new Aim(target(kind), kind.equals("unfencing") ? FencingAction.ON : FencingAction.OFF);
        FenceRequest request =
            new FenceRequest(
                handle, "", aim, SECOND, EPOCH, kind.equals("confirmation"), kind.equals("early"));
        Duration delay = kind.equals("delayed") ? SECOND : Duration.ZERO;
        moves.may(
            "Requested",
            arguments("h", Tla.of(handle), "kind", Tla.of(kind)),
            take(
                world.arrived(kind),
                new FenceRequestEvent.Requested(request, delay, situation(world))));
      }
    }
  }

  private static void answer(
      RequestsWorld world, long handle, NodeName peer, Composition.Moves<RequestsWorld> moves) {
    PeerQuestionMachine.Event event =
        new PeerQuestionMachine.AnswerDelivered(Long.toString(handle), peer);
    Tla outcome = outcome(RequestSteps.QUESTIONS.step(world.questions(), event));
    moves.may(
        "AnswerDelivered",
        arguments("h", Tla.of(handle), "n", Tla.of(RequestsWorld.number(peer)), "o", outcome),
        act(world, event));
  }

  private static void may(
      RequestsWorld world,
      long handle,
      FenceRequestEvent event,
      Composition.Moves<RequestsWorld> moves) {
    Tla outcome = outcome(RequestSteps.REQUESTS.step(world.node(), event));
    moves.may(
        event.getClass().getSimpleName(),
        arguments("h", Tla.of(handle), "o", outcome),
        take(world, event));
  }

  private static Tla outcome(Step<?, ?> step) {
    return Tla.of(step.refusal().map(Refusal::name).orElse("Taken"));
  }

  private static NodeName target(String kind) {
    return kind.equals("plain") || kind.equals("early") ? LOST : SELF;
  }

  /** A fencer that has received the queries of the pending fencings. */
  private static FenceRequestEvent.Situation situation(RequestsWorld world) {
    ImmutableSortedSet<NodeName> members =
        world.cluster().alone()
            ? ImmutableSortedSet.of(SELF)
            : ImmutableSortedSet.of(SELF, RequestsWorld.name(2));
    FencingMachine machine = new FencingMachine();
    View view = new View(new ViewId(1, SELF), members, members, 1, true);
    FencingState fencer =
        machine.step(FencingState.initial(SELF, 1), new FencingEvent.ViewChanged(view)).state();
    for (NodeName target : world.cluster().pending()) {
      OperationId id = new OperationId(RequestsWorld.number(target), SELF, 1);
      FencingRecord record =
          new FencingRecord(id, new Aim(target, FencingAction.OFF), "", 0, EPOCH, Optional.empty());
      FencingMessage query = new FencingMessage.Query(record, ImmutableSortedSet.of(), EPOCH);
      fencer = machine.step(fencer, new FencingEvent.MessageDelivered(SELF, query)).state();
    }
    return new FenceRequestEvent.Situation(
        fencer, RequestSteps.QUESTIONS.anyOther(world.questions()));
  }
}
