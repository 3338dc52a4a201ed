package io.systole.refinement.monitors;

import static io.systole.refinement.graph.Composition.arguments;
import static io.systole.refinement.monitors.MonitorsWorld.EPOCH;
import static io.systole.refinement.monitors.MonitorsWorld.MONITOR;
import static io.systole.refinement.monitors.MonitorsWorld.RESOURCE;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.AgentName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import java.util.Map;
import java.util.Optional;

/** {@code spec/monitors/Monitors.tla}, made of the executor's machine. */
public final class MonitorsComposition implements Composition<MonitorsWorld> {
  private final ExecutorMachine machine = new ExecutorMachine();
  private final int mostWaiting;
  private final int tolerance;

  public MonitorsComposition(Bounds bounds) {
    mostWaiting = bounds.number("MostWaiting");
    tolerance = bounds.number("Tolerance");
  }

  @Override
  public MonitorsWorld initial() {
    return new MonitorsWorld();
  }

  @Override
  public Map<String, Tla> variables(MonitorsWorld world) {
    return world.variables();
  }

  @Override
  public void moves(MonitorsWorld world, Moves<MonitorsWorld> moves) {
    ofController(world, moves);
    ofShell(world, moves);
    if (world.alive) {
      moves.may("Crash", arguments(), world.changed(MonitorsComposition::crash));
    } else if (!world.owed) {
      moves.may("Recover", arguments(), world.changed(w -> w.alive = true));
    }
    if (world.watch && !world.report) {
      moves.may("FalseAlarm", arguments(), world.changed(w -> w.report = true));
    }
  }

  private static void crash(MonitorsWorld world) {
    world.alive = false;
    world.owed = world.watch;
    world.report |= world.watch;
  }

  private void ofController(MonitorsWorld world, Moves<MonitorsWorld> moves) {
    boolean monitored = !world.monitor().equals("none");
    for (OperationKey operation :
        ImmutableList.of(MONITOR, OperationKey.once("notify"), OperationKey.once("stop"))) {
      if (world.waiting().size() < mostWaiting && !(monitored && operation.isRecurring())) {
        moves.may(
            "Ordered",
            arguments("op", Tla.of(operation.name())),
            after(world.changed(w -> w.cause |= operation.isRecurring()), order(world, operation)));
      }
    }
    if (monitored) {
      var cancel = new ExecutorEvent.CancelOrdered(EPOCH, RESOURCE, MONITOR);
      moves.may("CancelOrdered", arguments(), after(world, cancel));
    }
    var wanted =
        new ExecutorEvent.WatchesWanted(
            world.isWanted() ? ImmutableSortedSet.of() : ImmutableSortedSet.of(RESOURCE));
    moves.may("WatchesWanted", arguments(), after(world, wanted));
  }

  private void ofShell(MonitorsWorld world, Moves<MonitorsWorld> moves) {
    world.timer.ifPresent(callId -> {
      MonitorsWorld due =
          world.changed(w -> {
            w.timer = Optional.empty();
            w.cause = true;
          });
      moves.may("TimerFired", arguments(), after(due, new ExecutorEvent.TimerFired(callId)));
    });
    if (world.report) {
      var hint = new ExecutorEvent.Hinted(RESOURCE, "it has ended");
      Optional<Refusal> refusal = machine.step(world.executor, hint).refusal();
      MonitorsWorld arrived =
          world.changed(w -> {
            w.report = false;
            w.cause |= refusal.isEmpty();
          });
      moves.may(
          "Hinted",
          arguments("o", Tla.of(refusal.map(Refusal::name).orElse("Taken"))),
          after(arrived, hint));
    }
    world
        .running()
        .ifPresent(call -> {
          int code = call.operation().isRecurring() && !world.saw ? OcfResult.NOT_RUNNING : 0;
          var end = new ExecutorEvent.Ended(call.id(), new Outcome(code, Outcome.DONE, ""), 0, 0);
          moves.may("Ended", arguments(), after(world, end));
          if (world.runningOperation().equals(Optional.of("monitor"))) {
            Outcome timeout = new Outcome(OcfResult.ERROR, OperationRecord.TIMEOUT, "");
            moves.may(
                "Stumbled",
                arguments(),
                after(world, new ExecutorEvent.Ended(call.id(), timeout, 0, 0)));
          }
        });
  }

  private ExecutorEvent order(MonitorsWorld world, OperationKey operation) {
    return new ExecutorEvent.Ordered(
        EPOCH,
        new OperationOrder(
            new TransitionKey(1, world.executor.lastCallId(), 0, "dc"),
            RESOURCE,
            new AgentName("ocf", "systole", "Dummy"),
            operation,
            ImmutableSortedMap.of("CRM_meta_max_fail_ignore", Integer.toString(tolerance))),
        0);
  }

  private MonitorsWorld after(MonitorsWorld world, ExecutorEvent event) {
    Step<ExecutorState, ExecutorEffect> step = machine.step(world.executor, event);
    return world.changed(next -> {
      next.executor = step.state();
      for (ExecutorEffect effect : step.effects()) {
        switch (effect) {
          case ExecutorEffect.SetTimer set -> next.timer = Optional.of(set.callId());
          case ExecutorEffect.CancelTimer _ -> next.timer = Optional.empty();
          case ExecutorEffect.Watch _ -> next.watch = true;
          case ExecutorEffect.Unwatch _ -> next.watch = false;
          case ExecutorEffect.Run run when run.call().operation().isRecurring() -> {
            next.saw = next.alive;
            next.cause = false;
          }
          default -> {}
        }
      }
      next.saw &= next.runningOperation().equals(Optional.of("monitor"));
      next.owed &= next.watch;
    });
  }
}
