package io.systole.refinement.witness;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.Conclusion;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingHistory;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.FencingStatus;
import io.systole.protocol.fencing.OperationId;
import io.systole.protocol.fencing.WitnessedFencings;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code spec/witness/Witness.tla}, made of the witness and of the fencer's machine that it
 * watches. A peer originates all operations. Each event of operation {@code n} happens at second
 * {@code n}.
 */
public final class WitnessComposition implements Composition<WitnessComposition.World> {

  private static final FencingMachine MACHINE = new FencingMachine();
  private static final NodeName SELF = new NodeName("n1");
  private static final NodeName PEER = new NodeName("n2");
  private static final NodeName TARGET = new NodeName("n3");

  private final int maxOperations;

  /** The variables of the specification. */
  public record World(
      WitnessedFencings node, FencingHistory history, String place, String holds, boolean acted) {

    World with(String nextHolds, boolean nextActed) {
      return new World(node, history, place, nextHolds, nextActed);
    }

    World at(String nextPlace) {
      return new World(node, history, nextPlace, holds, acted);
    }
  }

  public WitnessComposition(Bounds bounds) {
    maxOperations = bounds.number("MaxOperations");
  }

  @Override
  public World initial() {
    return new World(WitnessedFencings.NONE, FencingHistory.EMPTY, "fencer", "resources", false);
  }

  @Override
  public void moves(World world, Composition.Moves<World> moves) {
    ImmutableList<FencingRecord> pending = world.history().pending(_ -> true);
    if (!pending.isEmpty()) {
      moves.may("Resets", arguments(), world.with("nothing", true));
    }
    World restarted =
        new World(
            WitnessedFencings.NONE,
            FencingHistory.EMPTY,
            world.place(),
            world.holds(),
            world.acted());
    moves.may("Restarts", arguments(), deliver(restarted, history(world), 0));
    for (String next : List.of("absent", "engine", "fencer")) {
      if (!next.equals(world.place())) {
        moves.may("ViewChanged", arguments("next", Tla.of(next)), changeView(world, next));
      }
    }
    for (FencingRecord record : pending) {
      long op = record.id().counter();
      for (FencingStatus status : List.of(FencingStatus.SUCCEEDED, FencingStatus.FAILED)) {
        if (world.acted() || status == FencingStatus.FAILED) {
          moves.may(
              "Ended",
              arguments("op", Tla.of(op), "status", Tla.of(status.name())),
              deliver(world, result(op, status, false), op)
                  .with(world.holds(), world.acted() && pending.size() > 1));
        }
      }
    }
    int op = world.history().records().size() + 1;
    if (op <= maxOperations) {
      FencingMessage query =
          new FencingMessage.Query(
              record(op, Optional.empty()), ImmutableSortedSet.of(), Optional.empty());
      moves.may("Requested", arguments("op", Tla.of(op)), deliver(world, query, op));
      if (!world.place().equals("fencer")) {
        moves.may(
            "Confirmed",
            arguments("op", Tla.of(op)),
            deliver(world, result(op, FencingStatus.SUCCEEDED, true), op)
                .with("nothing", world.acted()));
      }
    }
  }

  @Override
  public Map<String, Tla> variables(World world) {
    Stream<Tla> watch =
        world.node().watched().values().stream()
            .map(one ->
                Tla.record(
                    "began", Tla.of(one.began().toSeconds()), "returned", Tla.of(one.returned())));
    Stream<Tla> valid =
        world.node().valid().values().stream()
            .map(one ->
                Tla.record(
                    "op", Tla.of(one.record().id().counter()),
                    "began", Tla.of(one.watch().began().toSeconds()),
                    "returned", Tla.of(one.watch().returned())));
    Stream<Tla> statuses =
        world.history().records().values().stream()
            .map(one -> Tla.of(one.conclusion().map(end -> end.status().name()).orElse("PENDING")));
    return arguments(
        "node", Tla.record("watch", Tla.tuple(watch.toList()), "valid", Tla.tuple(valid.toList())),
        "history", Tla.tuple(statuses.toList()),
        "place", Tla.of(world.place()),
        "holds", Tla.of(world.holds()),
        "acted", Tla.of(world.acted()));
  }

  private static World changeView(World world, String next) {
    String holds = world.holds();
    if (next.equals("fencer")) {
      holds = "resources";
    } else if (world.place().equals("absent") && holds.equals("nothing")) {
      holds = "locks";
    }
    return take(world, view(next), 0).at(next).with(holds, world.acted());
  }

  private static World deliver(World world, FencingMessage message, long second) {
    return take(world, new FencingEvent.MessageDelivered(PEER, message), second);
  }

  /** The fencer is made anew for each step, so that nothing but its view and its history counts. */
  private static World take(World world, FencingEvent event, long second) {
    FencingState joined = MACHINE.step(FencingState.initial(SELF, 1), view(world.place())).state();
    FencingState before =
        MACHINE.step(joined, new FencingEvent.MessageDelivered(PEER, history(world))).state();
    FencingState after = MACHINE.step(before, event).state();
    WitnessedFencings node =
        world
            .node()
            .after(new WitnessedFencings.Change(before, event, after, Duration.ofSeconds(second)));
    return new World(node, after.history(), world.place(), world.holds(), world.acted());
  }

  private static FencingEvent view(String place) {
    return new FencingEvent.ViewChanged(
        new View(
            new ViewId(1, SELF),
            nodes(!place.equals("absent")),
            nodes(place.equals("fencer")),
            2,
            true));
  }

  private static ImmutableSortedSet<NodeName> nodes(boolean withTarget) {
    return withTarget
        ? ImmutableSortedSet.of(SELF, PEER, TARGET)
        : ImmutableSortedSet.of(SELF, PEER);
  }

  private static FencingMessage history(World world) {
    return new FencingMessage.History(
        1, Optional.empty(), world.history().records().values().asList());
  }

  private static FencingMessage result(long op, FencingStatus status, boolean byHand) {
    Conclusion conclusion = new Conclusion(status, Optional.of(PEER), "", 0);
    return new FencingMessage.Result(
        record(op, Optional.of(conclusion)), ImmutableSortedSet.of(), byHand);
  }

  private static FencingRecord record(long op, Optional<Conclusion> conclusion) {
    return new FencingRecord(
        new OperationId(op, PEER, 1),
        new Aim(TARGET, FencingAction.OFF),
        "",
        0,
        Optional.empty(),
        conclusion);
  }
}
