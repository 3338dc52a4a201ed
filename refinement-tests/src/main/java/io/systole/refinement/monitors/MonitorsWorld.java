package io.systole.refinement.monitors;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.RecurringCall;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The variables of {@code spec/monitors/Monitors.tla}. A world is changed only while {@link
 * #changed} makes it. Two worlds are equal if they differ only in ids and earlier results.
 */
public final class MonitorsWorld {
  static final String RESOURCE = "service";
  static final Epoch EPOCH = new Epoch(1, new NodeName("node"));
  static final OperationKey MONITOR = new OperationKey("monitor", 10_000);

  ExecutorState executor = ExecutorState.initial(EPOCH, 2);
  Optional<Long> timer = Optional.empty();
  boolean watch;
  boolean report;
  boolean alive = true;
  boolean saw;
  boolean owed;
  boolean cause;

  private final Supplier<ImmutableMap<String, Tla>> variables = Suppliers.memoize(this::project);

  MonitorsWorld changed(Consumer<MonitorsWorld> change) {
    MonitorsWorld next = new MonitorsWorld();
    next.executor = executor;
    next.timer = timer;
    next.watch = watch;
    next.report = report;
    next.alive = alive;
    next.saw = saw;
    next.owed = owed;
    next.cause = cause;
    change.accept(next);
    return next;
  }

  ImmutableMap<String, Tla> variables() {
    return variables.get();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MonitorsWorld world && variables().equals(world.variables());
  }

  @Override
  public int hashCode() {
    return variables().values().asList().hashCode();
  }

  boolean isWanted() {
    return !executor.watches().wanted().isEmpty();
  }

  Optional<Call> running() {
    return resource().flatMap(ManagedResource::running);
  }

  Optional<String> runningOperation() {
    boolean killed = resource().filter(ManagedResource::unwanted).isPresent();
    return running().map(call -> killed ? "killed" : call.operation().name());
  }

  ImmutableList<Call> waiting() {
    return resource().map(ManagedResource::waiting).orElse(ImmutableList.of());
  }

  String monitor() {
    return recurrence()
        .map(one -> one.told().map(told -> told.rcCode() == 0 ? "good" : "failed").orElse("new"))
        .orElse("none");
  }

  private Optional<RecurringCall> recurrence() {
    return resource().map(known -> known.recurring().get(MONITOR));
  }

  private Optional<ManagedResource> resource() {
    return Optional.ofNullable(executor.resources().get(RESOURCE));
  }

  private ImmutableMap<String, Tla> project() {
    String hint =
        Optional.ofNullable(executor.watches().hints().get(RESOURCE))
            .map(one -> one.missed() ? "missed" : "due")
            .orElse("none");
    Tla state =
        Tla.record(
            "wanted", Tla.of(isWanted()),
            "monitor", Tla.of(monitor()),
            "waiting",
                Tla.tuple(waiting().stream().map(c -> Tla.of(c.operation().name())).toList()),
            "running", Tla.tuple(runningOperation().stream().map(Tla::of).toList()),
            "hint", Tla.of(hint),
            "failures", Tla.of(recurrence().map(one -> one.call().failures()).orElse(0L)),
            "blamed",
                Tla.of(resource().filter(one -> one.history().endsWithFailure()).isPresent()));
    return ImmutableMap.of(
        "executor", state,
        "timer", Tla.of(timer.isPresent()),
        "watch", Tla.of(watch),
        "report", Tla.of(report),
        "alive", Tla.of(alive),
        "saw", Tla.of(saw),
        "owed", Tla.of(owed),
        "cause", Tla.of(cause));
  }
}
