package io.systole.refinement.readiness;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.Quorum;
import io.systole.coordination.replica.ReadinessEffect;
import io.systole.coordination.replica.ReadinessEvent;
import io.systole.coordination.replica.ReadinessMachine;
import io.systole.coordination.replica.ReadinessState;
import io.systole.coordination.replica.ReportedLogPositions;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.WriteConfirmationMachine;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.refinement.graph.Composition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The variables of {@code Readiness.tla}. All events happen at second 0, and time passes by moving
 * the times in the state back. The name of a node is {@code n} and its number.
 */
public record ReadinessWorld(
    ReadinessState node,
    WriteConfirmationMachine.State withheld,
    Rounds rounds,
    Disk disk,
    int calls) {

  static final Duration NOW = Duration.ZERO;
  static final NodeName SELF = name(2);
  static final ImmutableList<Long> NOTHING = ImmutableList.of(0L, 0L, 0L, 0L);

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SILENCE = Duration.ofSeconds(2);
  private static final ReadinessMachine MACHINE = new ReadinessMachine(SILENCE);

  record Rounds(String kind, int count, boolean lost, ImmutableList<Long> received) {}

  record Disk(int begun, int stored) {}

  ImmutableList<ReadinessEffect> effects(ReadinessEvent event) {
    return MACHINE.step(node, event).effects();
  }

  /** Spec: {@code Readiness!Take}. */
  ReadinessWorld take(ReadinessEvent event) {
    Step<ReadinessState, ReadinessEffect> step = MACHINE.step(node, event);
    ReadinessWorld next = new ReadinessWorld(step.state(), withheld, rounds, disk, calls);
    return step.effects().contains(new ReadinessEffect.LeaveRound()) && round().isPresent()
        ? next.with(new Rounds("none", rounds.count, rounds.lost, rounds.received))
            .take(new ReadinessEvent.RoundChanged())
        : next;
  }

  ReadinessWorld aSecondLater() {
    ReadinessState.Progress progress = node.progress();
    ReadinessState later =
        new ReadinessState(
            node.standing(),
            new ReadinessState.Progress(
                progress.unsaved(),
                progress.fetchedAll(),
                progress.nearAt().map(at -> earlier(at, SECOND))),
            node.calledAt().map(at -> earlier(at, SECOND)),
            earlier(node.awakeAt(), SILENCE));
    return new ReadinessWorld(later, withheld, rounds, disk, 0);
  }

  private static Duration earlier(Duration at, Duration greatestAge) {
    return Comparators.max(at.minus(SECOND), NOW.minus(greatestAge));
  }

  ReadinessWorld with(Rounds next) {
    return new ReadinessWorld(node, withheld, next, disk, calls);
  }

  ReadinessWorld with(Disk next) {
    return new ReadinessWorld(node, withheld, rounds, next, calls);
  }

  ReadinessWorld withCalls(int next) {
    return new ReadinessWorld(node, withheld, rounds, disk, next);
  }

  ReadinessWorld lostIf(boolean lost) {
    return with(new Rounds(rounds.kind, rounds.count, rounds.lost || lost, rounds.received));
  }

  /** Spec: {@code Readiness!Act}. */
  ReadinessWorld after(Step<WriteConfirmationMachine.State, StoreEffect> step) {
    List<Long> received = new ArrayList<>(rounds.received);
    for (StoreEffect effect : step.effects()) {
      StoreEffect.Send send = (StoreEffect.Send) effect;
      send.to()
          .forEach(to ->
              received.set(
                  Integer.parseInt(to.value().substring(1)) - 1, send.message().getStored()));
    }
    Rounds next =
        new Rounds(rounds.kind, rounds.count, rounds.lost, ImmutableList.copyOf(received));
    return new ReadinessWorld(node, step.state(), next, disk, calls);
  }

  /** Spec: {@code Readiness!Round}. */
  Optional<RoundProgress> round() {
    return switch (rounds.kind) {
      case "none" -> Optional.empty();
      case "alone" -> round(names(2), new Quorum(names(2), 1));
      case "leading" -> round(names(2, 3, 4), new Quorum(names(2, 3, 4), 2));
      case "unanimous" -> round(names(1, 2, 3), new Quorum(names(1, 2, 3), 3));
      case "growing" -> round(names(1, 2, 3), new Quorum(names(1, 2), 2));
      default -> round(names(1, 2, 3), new Quorum(names(1, 2, 3), 2));
    };
  }

  private Optional<RoundProgress> round(ImmutableSortedSet<NodeName> members, Quorum quorum) {
    boolean open = !rounds.kind.equals("greeting");
    return Optional.of(
        new RoundProgress(
            new RoundProgress.Call(rounds.count, members),
            open ? RoundProgress.Phase.SERVING : RoundProgress.Phase.GREETING,
            quorum,
            new ReportedLogPositions(
                TreePMap.from(
                    Maps.toMap(open ? members : names(2, 3), _ -> Hello.getDefaultInstance()))),
            TreePSet.empty(),
            TreePMap.from(Maps.toMap(open ? members : names(), _ -> 0L)),
            TreePMap.empty(),
            Optional.empty()));
  }

  static NodeName name(int number) {
    return new NodeName("n" + number);
  }

  private static ImmutableSortedSet<NodeName> names(int... numbers) {
    return ImmutableSortedSet.copyOf(IntStream.of(numbers).mapToObj(ReadinessWorld::name).toList());
  }

  Map<String, Tla> variables() {
    Optional<Tla> message =
        withheld
            .withheld()
            .map(one ->
                Tla.record("mark", Tla.of(one.getRound()), "index", Tla.of(one.getStored())));
    return Composition.arguments(
        "node", machine(),
        "withheld", Tla.tuple(message.stream().toList()),
        "kind", Tla.of(rounds.kind),
        "rounds", Tla.of(rounds.count),
        "lost", Tla.of(rounds.lost),
        "disk", Tla.record("begun", Tla.of(disk.begun), "stored", Tla.of(disk.stored)),
        "calls", Tla.of(calls),
        "received",
            Tla.tuple(rounds.received.stream().map(index -> Tla.of((long) index)).toList()));
  }

  private Tla machine() {
    long unsaved = node.progress().unsaved().map(Position::getIndex).orElse(0L);
    return Tla.record(
        "member", Tla.of(node.standing().member()),
        "broken", Tla.of(node.standing().broken()),
        "reported", Tla.of(node.standing().reportedReady()),
        "unsaved", Tla.of(unsaved),
        "fetchedAll", Tla.of(node.progress().fetchedAll()),
        "near", Tla.tuple(node.progress().nearAt().map(ReadinessWorld::age).stream().toList()),
        "called", Tla.tuple(node.calledAt().map(ReadinessWorld::age).stream().toList()),
        "asleep", age(node.awakeAt()));
  }

  private static Tla age(Duration at) {
    return Tla.of(NOW.minus(at).toSeconds());
  }
}
