package io.systole.refinement.executor;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.LocalClaim;
import io.systole.protocol.executor.ManagedResource;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The variables of {@code spec/executor/Executor.tla}. A world is changed only while {@link
 * #changed} makes it. Two worlds are equal if they differ only in what the specification leaves
 * out: ids of calls and orders, and earlier results.
 */
public final class ExecutorWorld {

  static final String RESOURCE = "service";
  static final NodeName NODE = new NodeName("node");
  static final ExecutorState STARTED = ExecutorState.initial(new Epoch(0, NODE), 2);

  Optional<ExecutorState> executor = Optional.of(STARTED);
  ExecutorState journal = STARTED;
  boolean full;
  Optional<String> agent = Optional.empty();
  final Set<String> orphans = new TreeSet<>();
  boolean active;
  boolean elsewhere;
  long epoch = 1;
  final Set<Order> orders = new LinkedHashSet<>();

  private final Supplier<ImmutableMap<String, Tla>> variables = Suppliers.memoize(this::project);

  /** An order on its way. */
  record Order(long epoch, String operation) {}

  ExecutorWorld changed(Consumer<ExecutorWorld> change) {
    ExecutorWorld next = new ExecutorWorld();
    next.executor = executor;
    next.journal = journal;
    next.full = full;
    next.agent = agent;
    next.orphans.addAll(orphans);
    next.active = active;
    next.elsewhere = elsewhere;
    next.epoch = epoch;
    next.orders.addAll(orders);
    change.accept(next);
    return next;
  }

  ImmutableMap<String, Tla> variables() {
    return variables.get();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ExecutorWorld world && variables().equals(world.variables());
  }

  @Override
  public int hashCode() {
    return variables().values().asList().hashCode();
  }

  static Optional<Call> running(ExecutorState state) {
    return resource(state).flatMap(ManagedResource::running);
  }

  static ImmutableList<Call> waiting(ExecutorState state) {
    return resource(state).map(ManagedResource::waiting).orElse(ImmutableList.of());
  }

  static String operation(Call call) {
    return call.isReprobe() ? "reprobe" : call.operation().name();
  }

  static String last(ExecutorState state) {
    return resource(state)
        .flatMap(resource -> resource.history().last())
        .map(entry -> entry.showsStopped() ? "stopped" : "held")
        .orElse("unknown");
  }

  static boolean claim(ExecutorState state) {
    return resource(state).filter(resource -> resource.claim() != LocalClaim.NONE).isPresent();
  }

  static Optional<ManagedResource> resource(ExecutorState state) {
    return Optional.ofNullable(state.resources().get(RESOURCE));
  }

  private ImmutableMap<String, Tla> project() {
    return ImmutableMap.<String, Tla>builder()
        .put("executor", Tla.tuple(executor.stream().map(ExecutorWorld::state).toList()))
        .put("journal", state(journal))
        .put("full", Tla.of(full))
        .put("agent", Tla.tuple(agent.stream().map(Tla::of).toList()))
        .put("orphans", Tla.set(orphans.stream().map(Tla::of).toList()))
        .put("active", Tla.of(active))
        .put("elsewhere", Tla.of(elsewhere))
        .put("epoch", Tla.of(epoch))
        .put(
            "orders",
            Tla.set(
                orders.stream()
                    .map(o -> Tla.tuple(Tla.of(o.epoch()), Tla.of(o.operation())))
                    .toList()))
        .buildOrThrow();
  }

  static Tla state(ExecutorState state) {
    boolean wanted = resource(state).filter(ManagedResource::unwanted).isEmpty();
    return Tla.record(
        "epoch",
        Tla.of(state.epoch().number()),
        "waiting",
        Tla.tuple(waiting(state).stream().map(c -> Tla.of(operation(c))).toList()),
        "running",
        Tla.tuple(running(state).stream().map(call -> call(call, wanted)).toList()),
        "last",
        Tla.of(last(state)),
        "failed",
        Tla.of(resource(state).flatMap(r -> r.history().failure()).isPresent()),
        "claim",
        Tla.of(claim(state)));
  }

  private static Tla call(Call call, boolean wanted) {
    return Tla.record(
        "op",
        Tla.of(operation(call)),
        "epoch",
        Tla.of(call.epoch().number()),
        "wanted",
        Tla.of(wanted),
        "failures",
        Tla.of(call.failures()));
  }
}
