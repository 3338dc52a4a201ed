package io.systole.refinement.executor;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.AgentName;
import io.systole.kernel.DurableEffect;
import io.systole.kernel.Epoch;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.refinement.executor.ExecutorWorld.Order;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Map;
import java.util.Optional;

/** {@code spec/executor/Executor.tla}, made of the executor's machine and its journal's codec. */
public final class ExecutorComposition implements Composition<ExecutorWorld> {

  private static final String START = "start";
  private static final ImmutableList<String> OPERATIONS =
      ImmutableList.of(START, "stop", "monitor");
  static final int FAILED = 1;

  private final ExecutorMachine machine = new ExecutorMachine();
  private final int epochs;
  private final int mostOrders;
  private final int tries;
  private final boolean troubled;

  public ExecutorComposition(Bounds bounds) {
    epochs = bounds.number("Epochs");
    mostOrders = bounds.number("MostOrders");
    tries = bounds.number("Tries");
    troubled = bounds.constants().getOrDefault("Troubled", "").equals("TRUE");
  }

  @Override
  public ExecutorWorld initial() {
    return new ExecutorWorld();
  }

  @Override
  public Map<String, Tla> variables(ExecutorWorld world) {
    return world.variables();
  }

  @Override
  public void moves(ExecutorWorld world, Moves<ExecutorWorld> moves) {
    if (world.executor.isPresent()) {
      ofExecutor(world, world.executor.get(), moves);
      ofDc(world, world.executor.get(), moves);
    } else {
      ExecutorWorld begun =
          world.changed(w -> {
            w.orphans.clear();
            w.journal = w.full ? ExecutorWorld.STARTED : w.journal;
          });
      var step = machine.step(begun.journal, new ExecutorEvent.Restarted(0));
      moves.may("Restarted", arguments(), after(begun, step));
      ExecutorState claims = world.journal.onlyClaims(_ -> true);
      if (!troubled && !ExecutorWorld.state(claims).equals(ExecutorWorld.state(world.journal))) {
        moves.may("JournalReduced", arguments(), world.changed(w -> w.journal = recalled(claims)));
      }
      if (troubled && !world.elsewhere) {
        moves.may("AdministratorActs", arguments(), world.changed(w -> w.active = !w.active));
      }
      if (troubled && !world.journal.equals(ExecutorWorld.STARTED)) {
        moves.may(
            "JournalLost", arguments(), world.changed(w -> w.journal = ExecutorWorld.STARTED));
      }
    }
    String acting = world.active ? "stop" : START;
    if (world.orphans.contains(acting) || world.agent.equals(Optional.of(acting))) {
      moves.may(
          "AgentActs", arguments("op", Tla.of(acting)), world.changed(w -> w.active = !w.active));
    }
    if (troubled) {
      moves.may("DiskChanges", arguments(), world.changed(w -> w.full = !w.full));
    }
    if (world.elsewhere) {
      moves.may("StopElsewhere", arguments(), world.changed(w -> w.elsewhere = false));
    }
    if (world.epoch < epochs) {
      moves.may("ReplaceDc", arguments(), world.changed(w -> w.epoch++));
    }
  }

  private void ofExecutor(ExecutorWorld world, ExecutorState state, Moves<ExecutorWorld> moves) {
    if (state.epoch().number() < world.epoch) {
      var seen = new ExecutorEvent.EpochSeen(new Epoch(world.epoch, ExecutorWorld.NODE));
      moves.may("EpochSeen", arguments(), after(world, machine.step(state, seen)));
    }
    for (Order order : world.orders) {
      var step = machine.step(state, ordered(state, order));
      Tla outcome = Tla.of(step.refusal().map(Refusal::name).orElse("Taken"));
      moves.may(
          "Ordered",
          arguments("e", Tla.of(order.epoch()), "op", Tla.of(order.operation()), "o", outcome),
          after(world.changed(w -> w.orders.remove(order)), step));
    }
    ExecutorWorld.running(state)
        .ifPresent(call -> {
          int forGood = tries > 0 ? OcfResult.NOT_CONFIGURED : FAILED;
          moves.may("Ended", arguments("stopped", Tla.of(false)), ended(world, call, forGood));
          if (tries > 0 && !call.operation().isProbe()) {
            moves.may("Stumbled", arguments(), ended(world, call, FAILED));
          }
          if (!world.active && !call.operation().isStart()) {
            int code = call.operation().isStop() ? 0 : OcfResult.NOT_RUNNING;
            moves.may("Ended", arguments("stopped", Tla.of(true)), ended(world, call, code));
          }
        });
    moves.may("Crash", arguments(), world.changed(ExecutorComposition::crash));
    if (!troubled) {
      forgetting(world, state, moves);
    }
  }

  private void forgetting(ExecutorWorld world, ExecutorState state, Moves<ExecutorWorld> moves) {
    if (!ExecutorWorld.last(state).equals("unknown") && !state.isReprobing()) {
      TransitionKey key = new TransitionKey(0, 0, 0, "dc");
      var forget = new ExecutorEvent.ForgetOrdered(state.epoch(), key, ExecutorWorld.RESOURCE);
      moves.may("CleanedUp", arguments(), after(world, machine.step(state, forget)));
    }
    var joined = new ExecutorEvent.Joined(new Epoch(world.epoch, ExecutorWorld.NODE), 0);
    moves.may(
        "Joined",
        arguments(),
        after(world.changed(w -> w.orders.clear()), machine.step(state, joined)));
  }

  private void ofDc(ExecutorWorld world, ExecutorState state, Moves<ExecutorWorld> moves) {
    for (String operation : OPERATIONS) {
      Order order = new Order(world.epoch, operation);
      if (world.orders.size() + ExecutorWorld.waiting(state).size() < mostOrders
          && !world.orders.contains(order)
          && !(world.elsewhere && operation.equals(START))) {
        moves.may(
            "Order", arguments("op", Tla.of(operation)), world.changed(w -> w.orders.add(order)));
      }
    }
    if (!world.elsewhere
        && state.epoch().number() == world.epoch
        && isCleared(state)
        && !world.orders.contains(new Order(world.epoch, START))) {
      moves.may("StartElsewhere", arguments(), world.changed(w -> w.elsewhere = true));
    }
  }

  private boolean isCleared(ExecutorState state) {
    return troubled
        ? !state.isBusy() && !state.isReprobing() && ExecutorWorld.last(state).equals("stopped")
        : !ExecutorWorld.claim(state)
            && ExecutorWorld.waiting(state).stream().noneMatch(call -> call.order().activates());
  }

  private ExecutorEvent ordered(ExecutorState state, Order order) {
    return new ExecutorEvent.Ordered(
        new Epoch(order.epoch(), ExecutorWorld.NODE),
        new OperationOrder(
            new TransitionKey(
                1,
                state.lastCallId(),
                order.operation().equals("monitor") ? OcfResult.NOT_RUNNING : 0,
                "dc"),
            ExecutorWorld.RESOURCE,
            new AgentName("ocf", "systole", "Dummy"),
            OperationKey.once(order.operation()),
            ImmutableSortedMap.of("CRM_meta_max_fail_restart", Integer.toString(tries))),
        0);
  }

  private ExecutorWorld ended(ExecutorWorld world, Call call, int code) {
    var event = new ExecutorEvent.Ended(call.id(), new Outcome(code, Outcome.DONE, ""), 0, 0);
    return after(
        world.changed(w -> w.agent = Optional.empty()),
        machine.step(world.executor.orElseThrow(), event));
  }

  private static void crash(ExecutorWorld world) {
    world.executor = Optional.empty();
    world.agent.ifPresent(world.orphans::add);
    world.agent = Optional.empty();
    world.orders.clear();
  }

  private static ExecutorWorld after(
      ExecutorWorld world, Step<ExecutorState, ExecutorEffect> step) {
    return world.changed(next -> {
      next.executor = Optional.of(step.state());
      if (step.effects().stream().anyMatch(DurableEffect.class::isInstance)) {
        next.journal = next.full ? ExecutorWorld.STARTED : recalled(step.state());
      }
      for (ExecutorEffect effect : step.effects()) {
        if (effect instanceof ExecutorEffect.Run(Call call, boolean _)
            && !(next.full && call.order().activates())) {
          next.agent = Optional.of(ExecutorWorld.operation(call));
        }
      }
    });
  }

  static ExecutorState recalled(ExecutorState written) {
    ExecutorState state = ExecutorWorld.STARTED;
    try {
      for (Element line : ExecutorJournalCodec.all(written)) {
        state = ExecutorJournalCodec.recall(state, line);
      }
    } catch (XmlException e) {
      throw new IllegalStateException("the journal can't be read: " + written, e);
    }
    return state;
  }
}
