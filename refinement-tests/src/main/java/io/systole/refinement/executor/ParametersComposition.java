package io.systole.refinement.executor;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.OcfResult;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code spec/parameters/Parameters.tla}, made of the executor's machine and its journal's codec.
 */
public final class ParametersComposition implements Composition<ParametersWorld> {
  private static final Epoch EPOCH = new Epoch(1, ExecutorWorld.NODE);

  private final ExecutorMachine machine = new ExecutorMachine();
  private final int values;

  public ParametersComposition(Bounds bounds) {
    values = bounds.number("Values");
  }

  @Override
  public ParametersWorld initial() {
    return new ParametersWorld(ExecutorWorld.STARTED, 1, Optional.empty(), 0);
  }

  @Override
  public Map<String, Tla> variables(ParametersWorld world) {
    return world.variables();
  }

  @Override
  public void moves(ParametersWorld world, Moves<ParametersWorld> moves) {
    ExecutorWorld.running(world.executor())
        .ifPresentOrElse(call -> ofAgent(world, call, moves), () -> ofDc(world, moves));
    moves.may("Joined", arguments(), after(world, new ExecutorEvent.Joined(EPOCH, 0)));
    ExecutorState claims = ExecutorComposition.recalled(world.executor()).onlyClaims(_ -> true);
    moves.may("Restarted", arguments(), after(world.with(claims), new ExecutorEvent.Restarted(0)));
    for (int value = 1; value <= values; value++) {
      if (value != world.configured()) {
        moves.may(
            "Configure",
            arguments("value", Tla.of(value)),
            new ParametersWorld(world.executor(), value, world.active(), world.orders()));
      }
    }
  }

  private void ofDc(ParametersWorld world, Moves<ParametersWorld> moves) {
    for (String operation : List.of("start", "stop", "monitor")) {
      if (!(operation.equals("start") && ExecutorWorld.claim(world.executor()))) {
        int expected = operation.equals("monitor") ? OcfResult.NOT_RUNNING : OcfResult.OK;
        OperationOrder order =
            new OperationOrder(
                new TransitionKey(1, world.orders(), expected, "dc"),
                ExecutorWorld.RESOURCE,
                new AgentName("ocf", "systole", "Dummy"),
                OperationKey.once(operation),
                ImmutableSortedMap.of(
                    ParametersWorld.PARAMETER, Integer.toString(world.configured())));
        moves.may(
            "Ordered",
            arguments("op", Tla.of(operation)),
            after(world, new ExecutorEvent.Ordered(EPOCH, order, 0)));
      }
    }
  }

  private void ofAgent(ParametersWorld world, Call call, Moves<ParametersWorld> moves) {
    OperationKey operation = call.operation();
    Optional<Integer> own = Optional.of(ParametersWorld.value(call.order()));
    boolean found = world.active().equals(own);
    if (operation.isStart() ? world.active().isEmpty() : operation.isStop() && found) {
      Optional<Integer> active = own.filter(_ -> operation.isStart());
      moves.may(
          "AgentActs",
          arguments(),
          new ParametersWorld(world.executor(), world.configured(), active, world.orders()));
    }
    if (found && !operation.isStop()) {
      moves.may("Ended", result("active"), ended(world, call, OcfResult.OK));
    }
    if (!found && !operation.isStart()) {
      int code = operation.isStop() ? OcfResult.OK : OcfResult.NOT_RUNNING;
      moves.may("Ended", result("stopped"), ended(world, call, code));
    }
    if (!(world.repeats() && world.active().isPresent())) {
      moves.may("Ended", result("failed"), ended(world, call, ExecutorComposition.FAILED));
    }
  }

  private static Map<String, Tla> result(String word) {
    return arguments("result", Tla.of(word));
  }

  private ParametersWorld ended(ParametersWorld world, Call call, int code) {
    return after(
        world, new ExecutorEvent.Ended(call.id(), new Outcome(code, Outcome.DONE, ""), 0, 0));
  }

  private ParametersWorld after(ParametersWorld world, ExecutorEvent event) {
    return world.with(machine.step(world.executor(), event).state());
  }
}
