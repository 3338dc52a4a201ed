package io.systole.simulation;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import io.systole.protocol.controller.ControllerState;
import io.systole.xml.Element;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Measures what a start, a failover and a join cost a simulated cluster of some size. */
public final class ClusterGrowth {

  private static final Duration STEP = Duration.ofMillis(50);

  private final Simulation run;
  private final List<Element> sent = new ArrayList<>();

  /**
   * The cost of one event, for all nodes together.
   *
   * @param characters of the messages, before compression
   */
  record Cost(String event, int multicasts, long characters, Duration processorTime) {}

  ClusterGrowth(int nodes) {
    this(nodes, 1);
  }

  ClusterGrowth(int nodes, long seed) {
    run = new Simulation(SimulationOptions.of(seed, nodes).quiet());
    run.cluster().wire().tap(sent::add);
  }

  /** Prints a table for the sizes that the arguments give. */
  public static void main(String[] sizes) {
    var _ = new ClusterGrowth(16).measure(); // the JVM compiles meanwhile
    System.out.println("| nodes | event | multicasts | their kB | CPU time per node, ms |");
    System.out.println("| --- | --- | --- | --- | --- |");
    for (String size : sizes) {
      int nodes = Integer.parseInt(size);
      for (Cost cost : new ClusterGrowth(nodes).measure()) {
        System.out.printf(
            Locale.ROOT,
            "| %d | %s | %,d | %,d | %d |%n",
            nodes,
            cost.event(),
            cost.multicasts(),
            cost.characters() / 1000,
            cost.processorTime().toMillis() / nodes);
      }
    }
  }

  ImmutableList<Cost> measure() {
    Cost start = until("first start", run::boot, this::allServe);
    SimNode other = find(node -> !isDc(node));
    Cost lost = lose("lost node", other);
    Cost join = until("join", () -> {}, this::allServe);
    return ImmutableList.of(start, lost, join, lose("lost DC", find(ClusterGrowth::isDc)));
  }

  /** Until the node boots after its fencing. The others have some seconds to recover till then. */
  private Cost lose(String event, SimNode node) {
    return until(
        event,
        () -> run.chaos().crash(node),
        () -> {
          long steps = SimulationOptions.TIME_TO_CONVERGE.dividedBy(STEP);
          while (!node.isUp()) {
            Preconditions.checkState(steps-- > 0, "%s does not boot", node.name());
            run.runFor(STEP);
          }
        });
  }

  private void allServe() {
    run.runFor(Duration.ofSeconds(10));
    Duration _ = run.converge(SimulationOptions.TIME_TO_CONVERGE);
  }

  private Cost until(String event, Runnable cause, Runnable end) {
    sent.clear();
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    cause.run();
    end.run();
    long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    long characters = sent.stream().mapToLong(message -> message.toString().length()).sum();
    return new Cost(event, sent.size(), characters, Duration.ofNanos(nanos));
  }

  private SimNode find(Predicate<SimNode> wanted) {
    return run.nodes().values().stream().filter(wanted).findFirst().orElseThrow();
  }

  private static boolean isDc(SimNode node) {
    return node.state(Role.CONTROLLER, ControllerState.class)
        .flatMap(ControllerState::dc)
        .isPresent();
  }
}
