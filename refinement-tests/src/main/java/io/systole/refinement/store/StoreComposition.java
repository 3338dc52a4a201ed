package io.systole.refinement.store;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.wire.ReplicaWire.Jump;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Step;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.pcollections.TreePMap;

/** {@code spec/store/Store.tla}, made of {@link StoreReplica}. */
public final class StoreComposition implements Composition<ImmutableList<Tla>> {
  private final Bounds bounds;
  private final int size;
  private final StoreMoves machines;
  private final StoreVariables variables = new StoreVariables();

  /** One world for all that differ only in the order of their messages, by its variables. */
  private final Map<ImmutableList<Tla>, StoreWorld> worlds = new HashMap<>();

  public StoreComposition(Bounds bounds) {
    this.bounds = bounds;
    this.size = bounds.number("Size");
    this.machines = new StoreMoves(size);
  }

  @Override
  public ImmutableList<Tla> initial() {
    return known(
        new StoreWorld(
            TreePMap.from(Maps.toMap(without(0), _ -> StoreWorld.started(StoreCopy.EMPTY))),
            TreePMap.from(Maps.toMap(without(0), _ -> StoreCopy.EMPTY)),
            TreePMap.empty(),
            ImmutableList.of(),
            new StoreWorld.Faults(0, 0, 0)));
  }

  @Override
  public Map<String, Tla> variables(ImmutableList<Tla> world) {
    return variables.of(Objects.requireNonNull(worlds.get(world)));
  }

  @Override
  public void moves(ImmutableList<Tla> from, Moves<ImmutableList<Tla>> moves) {
    StoreWorld world = Objects.requireNonNull(worlds.get(from));
    if (hasViewsLeft(world) && (world.views() == 0 || isSettled(world))) {
      planned(digit("Outs", world)).forEach(members -> beginView(world, members, moves));
    }
    for (int node : without(0)) {
      BiConsumer<String, StoreWorld> may =
          (action, next) -> moves.may(action, arguments("n", Tla.of(node)), known(next));
      BiConsumer<String, Long> answers =
          (action, index) ->
              moves.may(action, arguments("n", Tla.of(node), "index", Tla.of(index)), from);
      ofFaults(world, node, may);
      if (world.views() > 0) {
        catchUp(world, node, moves);
      }
      if (world.viewOf(node) > 0) {
        ofReplica(world, node, may);
        ofTwoNodes(world, node, may);
        ofAdministrator(world, node, may);
        machines.acknowledged(world, node).ifPresent(index -> answers.accept("Acknowledge", index));
        machines.readIndexes(world, node).forEach(index -> answers.accept("Read", index));
      }
    }
  }

  private void beginView(StoreWorld world, List<Integer> members, Moves<ImmutableList<Tla>> moves) {
    for (boolean fenced : List.of(false, true)) {
      if (digit("Fences", world) != (fenced ? 0 : 1)) {
        StoreMoves.Absence absence =
            fenced ? StoreMoves.Absence.FENCED : StoreMoves.Absence.UNKNOWN;
        moves.may(
            "BeginView",
            arguments(
                "members",
                Tla.set(members.stream().map(Tla::of).toList()),
                "fenced",
                Tla.of(fenced)),
            known(machines.begin(world, members, absence, digit("Lists", world))));
      }
    }
  }

  private void ofReplica(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    int view = world.viewOf(node);
    Iterable<StoreWorld.Sent> greetings =
        Iterables.concat(
            world.in(view, ReplicaMessage.KindCase.PROMISED),
            world.in(view, ReplicaMessage.KindCase.HELLO));
    machines
        .changedBy(world, node, greetings)
        .ifPresent(next ->
            may.accept(next.replica(node).isServing() ? "Adopt" : "Promise", next.flushed(node)));
    for (StoreWorld.Sent entry : world.in(view, ReplicaMessage.KindCase.ENTRY)) {
      machines.changedBy(world, node, List.of(entry)).ifPresent(next -> may.accept("Accept", next));
    }
    if (world.writes() < bounds.number("Writes")) {
      machines.propose(world, node).ifPresent(next -> may.accept("Propose", next));
    }
    if (world.replica(node).isServing() && world.unsaved().containsKey(node)) {
      may.accept("Flush", world.flushed(node));
    }
  }

  private void catchUp(StoreWorld world, int node, Moves<ImmutableList<Tla>> moves) {
    List<Integer> last = world.members(world.views());
    boolean out = !last.contains(node);
    if (!out && world.viewOf(node) == 0) {
      return;
    }
    int from = out ? last.getFirst() : StoreMoves.number(machines.hellos(world, node).source());
    if (!out && !isLevel(world, from, node)) {
      return;
    }
    Step<ReplicaState, StoreEffect> step = machines.fetch(world, node, from, out);
    if (step.refusal().isEmpty()) {
      boolean aside = step.effects().getFirst() instanceof StoreEffect.SetAside;
      moves.may(
          "CatchUp",
          arguments("n", Tla.of(node), "m", Tla.of(from), "aside", Tla.of(aside)),
          known(world.after(node, step).flushed(node)));
    }
  }

  private void ofFaults(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    int view = world.viewOf(node);
    if (view > 0 && world.faults().crashes() < bounds.number("Crashes")) {
      may.accept("Crash", world.restarted(node, world.disk(node)).counting(1, 0, 0));
    }
    if (isSettled(world) && world.faults().losses() < bounds.number("Losses")) {
      may.accept("LoseJournal", world.restarted(node, StoreCopy.EMPTY).counting(0, 1, 0));
      for (StoreWorld.Sent hello : world.in(view, ReplicaMessage.KindCase.HELLO)) {
        if (hello.by() == node) {
          may.accept("PutBack", world.restarted(node, hello.copy().inDoubt()).counting(0, 1, 0));
        }
      }
    }
  }

  private void ofTwoNodes(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    if (size != 2) {
      return;
    }
    ReplicaState own = world.replica(node);
    RoundProgress round = own.round().orElseThrow();
    int peer = 3 - node;
    boolean ended = world.viewOf(peer) == 0 && !world.replica(peer).inStep();
    if (round.members().size() == 2 && ended && hasViewsLeft(world)) {
      may.accept(
          "PeerLeaves",
          machines.begin(world, List.of(node), StoreMoves.Absence.LEFT, digit("Lists", world)));
    }
  }

  private void ofAdministrator(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    if (world.faults().eras() == bounds.number("Eras") || !hasViewsLeft(world)) {
      return;
    }
    ReplicaState own = world.replica(node);
    boolean waits =
        own.round().orElseThrow().phase() == RoundProgress.Phase.GREETING
            && !machines.hellos(world, node).mayLead()
            && isLevel(world, node, node);
    boolean restores =
        own.isServing() && world.isOpen(world.viewOf(node)) && bounds.number("Restores") > 0;
    if (waits || restores) {
      StoreEvent begun =
          new StoreEvent.EraBegun(
              world.faults().eras() + 1L,
              Jump.getDefaultInstance(),
              waits,
              Optional.of(own.copy().store()).filter(_ -> restores));
      may.accept(
          waits ? "Consent" : "Restore",
          machines.step(world, node, begun).flushed(node).counting(0, 0, 1));
    }
  }

  /** Whether a node has the newest copy of the view of a member. */
  private boolean isLevel(StoreWorld world, int node, int member) {
    return LogPositionComparison.areLevel(
        world.replica(node).copy().position(), machines.hellos(world, member).newest());
  }

  private boolean hasViewsLeft(StoreWorld world) {
    return world.views() < bounds.number("Views");
  }

  private boolean isSettled(StoreWorld world) {
    return world.views() > 0
        && IntStream.rangeClosed(1, Math.min(world.views(), bounds.number("Calm")))
            .allMatch(world::isOpen);
  }

  /** The digit of a constant for the next view. */
  private int digit(String constant, StoreWorld world) {
    return Strings.padStart(bounds.text(constant), bounds.number("Views"), '0')
            .charAt(world.views())
        - '0';
  }

  private List<List<Integer>> planned(int digit) {
    return switch (digit) {
      case 9 -> IntStream.rangeClosed(0, size).mapToObj(this::without).toList();
      case 7 -> List.of(List.of(1));
      case 6 -> List.of(List.of(1, 2));
      case 5 -> List.of(without(0).subList(2, size));
      default -> List.of(without(digit));
    };
  }

  private ImmutableList<Tla> known(StoreWorld world) {
    ImmutableList<Tla> values = variables.of(world).values().asList();
    worlds.putIfAbsent(values, world);
    return values;
  }

  private List<Integer> without(int out) {
    return IntStream.rangeClosed(1, size).filter(node -> node != out).boxed().toList();
  }
}
