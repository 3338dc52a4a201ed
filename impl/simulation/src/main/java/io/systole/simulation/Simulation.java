package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import io.systole.simulation.engine.InProcessNetwork;
import io.systole.simulation.engine.InProcessOptions;
import io.systole.simulation.engine.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One run of a simulated cluster: calm, storm, and rest. */
public final class Simulation {

  /** A failure shows so many of the last steps. */
  private static final int LINES_KEPT = Integer.getInteger("simulation.lines", 4000);

  private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

  private final SimulationOptions options;
  private final Cluster cluster;
  private final ImmutableList<ScheduledFault> strikes;
  private final PowerSupply power;
  private final Chaos chaos;
  private final ImmutableSortedMap<NodeName, SimNode> nodes;
  private final Convergence rest;

  public Simulation(SimulationOptions options) {
    this(options, Workload.of(options));
  }

  Simulation(SimulationOptions options, Workload workload) {
    this.options = options;
    List<NodeName> names = options.names();
    InProcessNetwork network = new InProcessNetwork(networkOptions(options), names);
    Story story = new Story(network.time(), LINES_KEPT, options.hashed(), options.nodes());
    Promises promises = new Promises();
    this.cluster =
        new Cluster(
            network,
            new Wire(),
            new World(workload, promises, story),
            promises,
            story,
            new Chances(options.seed(), options.faults().longestSync()),
            new Conditions(),
            workload.script(),
            options.sabotage(),
            options.trace(),
            options.theme(),
            new TreeMap<>(),
            new HashMap<>());
    if (options.theme() == Theme.EVIDENCE && options.seed() % 2 != 0) {
      cluster.conditions().letDevicesReportOff();
    }
    network.observe(fault -> story.told(fault.kind() + " " + fault.what()));
    Draws draws = cluster.draws(RandomStream.CHAOS);
    this.strikes = ScheduledFault.drawn(draws, options.faults(), options.stormy());
    this.power = new PowerSupply(cluster);
    this.chaos = new Chaos(cluster, options.faults(), draws, power);
    this.nodes = nodes(names, workload.cib());
    this.rest = new Convergence(cluster, nodes);
    chaos.nodesAre(nodes);
    for (NodeName name : workload.remoteNodes()) {
      cluster.remotes().put(name, new RemoteNode(cluster, name));
    }
    machines().forEach(power::plugIn);
  }

  private static InProcessOptions networkOptions(SimulationOptions options) {
    InProcessOptions usual =
        InProcessOptions.of(options.seed(), options.quorum())
            .withLatency(Duration.ofNanos(100_000), options.faults().longestLatency());
    if (options.theme() == Theme.SURVIVORS) {
      // Corosync never drops a process that hangs.
      return usual.withClientTimeout(Duration.ofDays(1));
    }
    return options.theme() == Theme.EVIDENCE ? usual.withDetection(Duration.ofSeconds(10)) : usual;
  }

  Iterable<Computer> machines() {
    return Iterables.concat(nodes.values(), cluster.remotes().values());
  }

  private ImmutableSortedMap<NodeName, SimNode> nodes(List<NodeName> names, Cib cib) {
    ImmutableSortedMap.Builder<NodeName, SimNode> all = ImmutableSortedMap.naturalOrder();
    for (NodeName name : names) {
      all.put(name, new SimNode(cluster, name, cib, power));
    }
    return all.buildOrThrow();
  }

  /**
   * Runs the whole schedule.
   *
   * @throws BrokenPromise if a promise was broken, with the seed and the story of it
   */
  public SimulationResult run() {
    try {
      boot();
      runFor(options.calm());
      if (options.theme() == Theme.ROUTINE) {
        new Administrator(this).work();
      } else if (options.hasLastingFault()) {
        SickNode sick = new SickNode(this);
        sick.begin();
        storm();
        sick.outlast();
      } else {
        storm();
      }
      Duration converged = converge(SimulationOptions.TIME_TO_CONVERGE);
      return new SimulationResult(
          options.seed(),
          cluster.story().count(),
          new SimulationResult.Activity(
              chaos.client().acknowledged(),
              cluster.world().starts(),
              cluster.world().fencings(),
              cluster.promises().epochs(),
              chaos.faults()),
          converged,
          cluster.story().hash());
    } catch (BrokenPromise e) {
      throw told(e);
    }
  }

  private void storm() {
    chaos.begin(
        strikes.stream().filter(strike -> !options.spared().contains(strike.number())).toList());
    runFor(options.stormy());
    chaos.end();
  }

  /** Has each step of the whole cluster reported, just before it takes effect. */
  public void listen(Consumer<ClusterStep> listener) {
    cluster.promises().listen(listener);
  }

  /** Pairs of a node and a resource that it holds now. */
  public ImmutableList<List<String>> holdings() {
    return cluster.world().holdings();
  }

  /** Starts all nodes, at slightly different times. */
  void boot() {
    for (Computer machine : machines()) {
      time()
          .after(
              cluster.draws(RandomStream.POWER).between(Duration.ZERO, Duration.ofSeconds(2)),
              () -> power.powerOn(machine));
    }
  }

  void runFor(Duration span) {
    try {
      time().runFor(span);
      cluster.promises().check();
    } catch (BrokenPromise e) {
      throw e;
    } catch (RuntimeException e) {
      throw new BrokenPromise(Promise.NOTHING_CRASHES, e.toString(), e);
    }
  }

  /**
   * Runs until the cluster has converged, and returns the time taken.
   *
   * @throws BrokenPromise if it takes longer than {@code longest}
   */
  Duration converge(Duration longest) {
    Duration begun = time().now();
    await(Promise.CONVERGES, longest, rest::whatIsMissing);
    return time().now().minus(begun);
  }

  /**
   * Runs until nothing is missing.
   *
   * @throws BrokenPromise if that takes longer than {@code longest}
   */
  void await(Promise promise, Duration longest, Supplier<ImmutableList<String>> missing) {
    Duration end = time().now().plus(longest);
    for (var now = missing.get(); !now.isEmpty(); now = missing.get()) {
      if (time().now().compareTo(end) > 0) {
        throw new BrokenPromise(promise, "after " + longest + " without new faults " + now);
      }
      runFor(LOOK_EVERY);
    }
  }

  /** The same broken promise with all that is needed to look into it. */
  BrokenPromise told(BrokenPromise broken) {
    String message = broken.getMessage();
    return new BrokenPromise(
        broken.promise(),
        message
            + "\nseed "
            + options.seed()
            + "; again: ci/test-one ClusterSimulationTest#everyScheduleKeepsAllPromises"
            + " -Dsimulation.seed="
            + options.seed()
            + " -Dsimulation.nodes="
            + options.nodes()
            + (options.theme() == Theme.STORM ? "" : " -Dsimulation.theme=" + options.theme())
            + (options.stormy().equals(SimulationOptions.USUAL_STORM)
                ? ""
                : " -Dsimulation.storm=" + options.stormy().toSeconds())
            + (options.spared().isEmpty() ? "" : " -Dsimulation.strikes=" + numbers())
            + "\n"
            + cluster.story().text()
            + message,
        broken);
  }

  private String numbers() {
    return strikes.stream()
        .map(ScheduledFault::number)
        .filter(number -> !options.spared().contains(number))
        .map(String::valueOf)
        .collect(Collectors.joining(","));
  }

  /** All that is to strike in the storm, also what is spared. */
  ImmutableList<ScheduledFault> strikes() {
    return strikes;
  }

  /** The node's id in the CIB. */
  int idOf(NodeName node) {
    return nodes.keySet().asList().indexOf(node) + 1;
  }

  VirtualTime time() {
    return cluster.network().time();
  }

  PowerSupply power() {
    return power;
  }

  Chaos chaos() {
    return chaos;
  }

  Cluster cluster() {
    return cluster;
  }

  SimNode node(String name) {
    SimNode node = nodes.get(new NodeName(name));
    if (node == null) {
      throw new IllegalArgumentException("no node " + name + "; there are " + nodes.keySet());
    }
    return node;
  }

  ImmutableSortedMap<NodeName, SimNode> nodes() {
    return nodes;
  }
}
