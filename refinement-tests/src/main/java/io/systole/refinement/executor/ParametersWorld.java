package io.systole.refinement.executor;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationOrder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The variables of {@code spec/parameters/Parameters.tla}. Two worlds are equal if they differ only
 * in what the specification leaves out.
 *
 * @param orders how many orders were sent, so that each has a key of its own
 */
public record ParametersWorld(
    ExecutorState executor, int configured, Optional<Integer> active, long orders) {
  static final String PARAMETER = "port";

  ParametersWorld with(ExecutorState next) {
    return new ParametersWorld(next, configured, active, orders + 1);
  }

  static int value(OperationOrder order) {
    return Integer.parseInt(requireNonNull(order.parameters().get(PARAMETER)));
  }

  /** Whether the running call is a probe that is repeated with the parameters of the start. */
  boolean repeats() {
    return resource().filter(ManagedResource::repeatsProbe).isPresent();
  }

  ImmutableMap<String, Tla> variables() {
    Tla node =
        Tla.record(
            "claim",
            Tla.of(ExecutorWorld.claim(executor)),
            "started",
            option(resource().flatMap(ManagedResource::started).map(ParametersWorld::value)),
            "running",
            Tla.tuple(ExecutorWorld.running(executor).stream().map(this::call).toList()));
    return ImmutableMap.of(
        "executor", node, "configured", Tla.of(configured), "active", option(active));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ParametersWorld world && variables().equals(world.variables());
  }

  @Override
  public int hashCode() {
    return variables().values().asList().hashCode();
  }

  private Tla call(Call call) {
    return Tla.record(
        "op",
        Tla.of(call.operation().name()),
        "value",
        Tla.of(value(call.order())),
        "repeats",
        Tla.of(repeats()),
        "wanted",
        Tla.of(resource().filter(ManagedResource::unwanted).isEmpty()));
  }

  private Optional<ManagedResource> resource() {
    return ExecutorWorld.resource(executor);
  }

  private static Tla option(Optional<Integer> value) {
    return Tla.tuple(value.stream().map(one -> Tla.of(one.intValue())).toList());
  }
}
