package io.systole.refinement.readiness;

import static io.systole.refinement.graph.Composition.arguments;
import static io.systole.refinement.readiness.ReadinessWorld.NOW;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.ReadinessEffect;
import io.systole.coordination.replica.ReadinessEvent;
import io.systole.coordination.replica.ReadinessState;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.WriteConfirmationMachine;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.readiness.ReadinessWorld.Disk;
import io.systole.refinement.readiness.ReadinessWorld.Rounds;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code spec/readiness/Readiness.tla}, made of the two machines beside a replica's log. */
public final class ReadinessComposition implements Composition<ReadinessWorld> {

  private static final WriteConfirmationMachine CONFIRMATIONS =
      new WriteConfirmationMachine(ReadinessWorld.SELF);
  private static final ImmutableList<Boolean> BOTH = ImmutableList.of(false, true);
  private static final Disk EMPTY = new Disk(0, 0);

  private final String part;
  private final ImmutableSortedSet<String> kinds;
  private final int maxRounds;
  private final int maxRecords;

  public ReadinessComposition(Bounds bounds) {
    part = bounds.set("Part").first();
    kinds = bounds.set("Kinds");
    maxRounds = bounds.number("MaxRounds");
    maxRecords = bounds.number("MaxRecords");
  }

  @Override
  public ReadinessWorld initial() {
    Rounds none = new Rounds("none", 0, false, ReadinessWorld.NOTHING);
    return new ReadinessWorld(
        ReadinessState.INITIAL, WriteConfirmationMachine.State.NONE, none, EMPTY, 0);
  }

  @Override
  public Map<String, Tla> variables(ReadinessWorld world) {
    return world.variables();
  }

  @Override
  public void moves(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    for (String next : kinds) {
      int count = world.rounds().count() + (next.equals("none") ? 0 : 1);
      if (next.equals("none") ? world.round().isPresent() : count <= maxRounds) {
        Rounds rounds = new Rounds(next, count, false, ReadinessWorld.NOTHING);
        moves.may(
            "RoundChanged",
            arguments("next", Tla.of(next)),
            world.with(rounds).with(EMPTY).take(new ReadinessEvent.RoundChanged()));
      }
    }
    for (boolean behind : BOTH) {
      moves.may(
          "Asked",
          arguments(
              "behind", Tla.of(behind),
              "ready", Tla.of(world.node().isReady(NOW, behind)),
              "working", Tla.of(world.node().isWorking(world.round())),
              "saved", Tla.of(world.node().isSaved())),
          world);
    }
    switch (part) {
      case "records" -> records(world, moves);
      case "pace" -> pace(world, moves);
      case "loss" -> loss(world, moves);
      default -> confirmations(world, moves);
    }
  }

  private void records(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    time(world, moves);
    Disk disk = world.disk();
    moves.may("CopyReset", arguments(), world.with(EMPTY).take(new ReadinessEvent.CopyReset()));
    if (disk.begun() < maxRecords) {
      Disk next = new Disk(disk.begun() + 1, disk.stored());
      moves.may(
          "SaveBegun",
          arguments(),
          world.with(next).take(new ReadinessEvent.SaveBegun(position(next.begun()))));
    }
    if (disk.stored() < disk.begun()) {
      Disk next = new Disk(disk.begun(), disk.stored() + 1);
      ReadinessWorld saved =
          world.with(next).take(new ReadinessEvent.Saved(position(next.stored())));
      moves.may("Saved", arguments("serving", Tla.of(true)), saved);
      moves.may(
          "Saved", arguments("serving", Tla.of(false)), saved.take(new ReadinessEvent.Idled(NOW)));
    }
    for (boolean complete : BOTH) {
      moves.may(
          "Supplied",
          arguments("complete", Tla.of(complete)),
          world.take(new ReadinessEvent.Supplied(complete, NOW)));
    }
  }

  private static void pace(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    time(world, moves);
    moves.may(
        "ViewChanged", arguments(), world.withCalls(0).take(new ReadinessEvent.ViewChanged(NOW)));
    for (boolean hasPeers : BOTH) {
      ReadinessEvent woke = new ReadinessEvent.Woke(NOW, hasPeers, world.round());
      boolean forgives = world.effects(woke).contains(new ReadinessEffect.ForgiveSilence(NOW));
      moves.may(
          "Woke",
          arguments("hasPeers", Tla.of(hasPeers), "forgives", Tla.of(forgives)),
          world.take(woke));
    }
    for (boolean behind : BOTH) {
      ReadinessEvent reviewed = new ReadinessEvent.Reviewed(NOW, behind);
      ReadinessWorld next = world.take(reviewed);
      if (world.effects(reviewed).contains(new ReadinessEffect.SendHeartbeats())) {
        next = next.take(new ReadinessEvent.HeartbeatSent(next.node().isReady(NOW, behind)));
      }
      if (world.effects(reviewed).contains(new ReadinessEffect.ConsiderRound(NOW))) {
        // The bound keeps the graph of a wrong machine finite.
        next =
            next.withCalls(Math.min(2, next.calls() + 1)).take(new ReadinessEvent.RoundCalled(NOW));
      }
      moves.may("Reviewed", arguments("behind", Tla.of(behind)), next);
    }
  }

  private static void time(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    moves.may("SecondPassed", arguments(), world.aSecondLater());
    for (boolean joined : BOTH) {
      moves.may(
          "RoundLearned",
          arguments("joined", Tla.of(joined)),
          world.take(new ReadinessEvent.RoundLearned(joined)));
    }
  }

  private void loss(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    Optional<RoundProgress> round = world.round();
    for (int n : List.of(1, 3, 4)) {
      NodeName sender = ReadinessWorld.name(n);
      boolean member = round.filter(present -> present.members().contains(sender)).isPresent();
      moves.may(
          "GapSeen",
          arguments("n", Tla.of(n)),
          world.lostIf(member).take(new ReadinessEvent.GapSeen(sender, round)));
      for (int mark = 1; mark <= maxRounds; mark++) {
        boolean lost =
            world.rounds().kind().equals("greeting") && n == 1 && mark == world.rounds().count();
        moves.may(
            "HeartbeatArrived",
            arguments("n", Tla.of(n), "mark", Tla.of(mark)),
            world.lostIf(lost).take(new ReadinessEvent.HeartbeatArrived(sender, mark, round)));
      }
    }
  }

  private void confirmations(ReadinessWorld world, Composition.Moves<ReadinessWorld> moves) {
    Optional<RoundProgress> round = world.round();
    moves.may(
        "Ticked",
        arguments(),
        world.after(
            CONFIRMATIONS.step(world.withheld(), new WriteConfirmationMachine.Ticked(round))));
    int index = world.disk().stored() + 1;
    for (int mark = 1; mark <= world.rounds().count() && index <= maxRecords; mark++) {
      ReplicaMessage message = ReplicaMessage.newBuilder().setRound(mark).setStored(index).build();
      Step<WriteConfirmationMachine.State, StoreEffect> step =
          CONFIRMATIONS.step(world.withheld(), new WriteConfirmationMachine.Stored(message, round));
      boolean present = round.isPresent() && mark == world.rounds().count();
      moves.may(
          "Stored",
          arguments(
              "mark", Tla.of(mark), "o", Tla.of(step.refusal().map(Refusal::name).orElse("Taken"))),
          world.with(present ? new Disk(index, index) : world.disk()).after(step));
    }
  }

  private static Position position(int index) {
    return Position.newBuilder().setIndex(index).build();
  }
}
