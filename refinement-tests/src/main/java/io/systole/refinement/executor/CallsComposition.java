package io.systole.refinement.executor;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.MoreCollectors;
import io.systole.cib.graph.TransitionKey;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Step;
import io.systole.kernel.Task;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code spec/calls/Calls.tla}, made of two instances of the executor's machine. */
public final class CallsComposition implements Composition<CallsComposition.World> {
  private static final Epoch EPOCH = new Epoch(1, ExecutorWorld.NODE);

  private final ExecutorMachine machine = new ExecutorMachine();
  private final int mostCalls;

  /**
   * The specification's variables. Two worlds are equal if they differ only in what it leaves out.
   *
   * @param orders how many orders were sent, so that each has a key of its own
   */
  public record World(
      ExecutorState remote, ExecutorState former, ImmutableList<Long> history, long orders) {

    ExecutorState executor(boolean isRemote) {
      return isRemote ? remote : former;
    }

    World with(boolean isRemote, ExecutorState next) {
      return new World(isRemote ? next : remote, isRemote ? former : next, history, orders + 1);
    }

    World recording(long number) {
      return new World(
          remote,
          former,
          ImmutableList.<Long>builder().addAll(history).add(number).build(),
          orders);
    }

    long recorded() {
      return history.stream().reduce(0L, Math::max);
    }

    ImmutableMap<String, Tla> variables() {
      return ImmutableMap.of(
          "last",
          Tla.record("remote", Tla.of(remote.lastCallId()), "former", Tla.of(former.lastCallId())),
          "history",
          Tla.tuple(history.stream().map(Tla::of).toList()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof World world && variables().equals(world.variables());
    }

    @Override
    public int hashCode() {
      return variables().hashCode();
    }
  }

  public CallsComposition(Bounds bounds) {
    mostCalls = bounds.number("MostCalls");
  }

  @Override
  public World initial() {
    return new World(ExecutorWorld.STARTED, ExecutorWorld.STARTED, ImmutableList.of(), 0);
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return world.variables();
  }

  @Override
  public void moves(World world, Moves<World> moves) {
    ExecutorEvent join = new ExecutorEvent.Joined(EPOCH, world.recorded());
    moves.may("Joined", arguments(), world.with(true, machine.step(world.remote(), join).state()));
    for (boolean isRemote : List.of(true, false)) {
      Tla name = Tla.of(isRemote ? "remote" : "former");
      ExecutorState executor = world.executor(isRemote);
      moves.may(
          "Forgets",
          arguments("executor", name),
          world.with(isRemote, executor.onlyClaims(_ -> isRemote)));
      if (executor.lastCallId() < mostCalls && world.history().size() < mostCalls) {
        Step<ExecutorState, ExecutorEffect> ended = call(world, isRemote);
        World next = world.with(isRemote, ended.state());
        moves.may("Ordered", arguments("executor", name, "recorded", Tla.of(false)), next);
        moves.may(
            "Ordered",
            arguments("executor", name, "recorded", Tla.of(true)),
            next.recording(reportedNumber(ended)));
      }
    }
  }

  /** Orders a stop, and returns the step that reports its result. */
  private Step<ExecutorState, ExecutorEffect> call(World world, boolean isRemote) {
    OperationOrder order =
        new OperationOrder(
            new TransitionKey(1, world.orders(), OcfResult.OK, "dc"),
            ExecutorWorld.RESOURCE,
            new AgentName("ocf", "systole", "Dummy"),
            OperationKey.once(Task.STOP.word()),
            ImmutableSortedMap.of(
                OperationOrder.LAST_REMOTE_CALL, Long.toString(world.recorded())));
    ExecutorState running =
        machine.step(world.executor(isRemote), new ExecutorEvent.Ordered(EPOCH, order, 0)).state();
    long id = ExecutorWorld.running(running).orElseThrow().id();
    return machine.step(
        running,
        isRemote
            ? new ExecutorEvent.Ended(id, new Outcome(OcfResult.OK, Outcome.DONE, ""), 0, 0)
            : new ExecutorEvent.ConnectionLost(0));
  }

  private static long reportedNumber(Step<ExecutorState, ExecutorEffect> step) {
    return step.effects().stream()
        .filter(ExecutorEffect.Tell.class::isInstance)
        .map(effect -> ((ExecutorEffect.Tell) effect).entry().callId())
        .collect(MoreCollectors.onlyElement());
  }
}
