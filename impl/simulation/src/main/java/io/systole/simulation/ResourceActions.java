package io.systole.simulation;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.kernel.NodeName;
import io.systole.simulation.engine.InProcessNetwork;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The effects of a resource agent's actions on the world of one node. */
final class ResourceActions {

  private final Cluster cluster;
  private final World world;
  private final NodeName node;
  private final Health health;

  /**
   * An agent that runs.
   *
   * @param end acts on the world when the agent's time is over
   * @param killed runs instead if the agent is killed
   */
  record Run(Duration takes, Supplier<AgentResult> end, Runnable killed) {}

  ResourceActions(Cluster cluster, Computer machine) {
    this.cluster = cluster;
    this.world = cluster.world();
    this.node = machine.name();
    this.health = machine.health();
  }

  NodeName node() {
    return node;
  }

  /** A resource is held from the beginning of its start, and the promoted role likewise. */
  void claim(AgentCall call) {
    switch (call.action()) {
      case "start" -> world.startBegun(node, call.resource());
      case "promote" -> {
        if (world.isHeld(node, call.resource())) {
          world.startBegun(node, World.promoted(call.resource()));
        }
      }
      default -> {}
    }
  }

  /** Begins a call whose time and result are drawn. */
  Run begin(AgentCall call) {
    Draws draws = cluster.draws(RandomStream.AGENTS);
    boolean fails = draws.chance(cluster.conditions().agentFailuresPerMille());
    boolean hangs =
        (fails && draws.chance(300))
            || (!call.agent().isFenceDevice() && health.suffers(Sickness.AGENTS_HANG));
    Duration takes =
        hangs
            ? call.limits().timeout()
            : draws.between(Duration.ofMillis(10), Duration.ofMillis(1500));
    claim(call);
    return new Run(
        takes,
        () ->
            hangs
                ? SimulatedAgents.result(OperationStatus.TIMEOUT, OcfExitCode.ERROR, takes)
                : SimulatedAgents.result(OperationStatus.DONE, end(call, !fails), takes),
        () -> {});
  }

  /** Acts at the end of the agent's time. A start that fails may leave the resource working. */
  OcfExitCode end(AgentCall call, boolean works) {
    String resource = call.resource();
    String promoted = World.promoted(resource);
    Draws draws = cluster.draws(RandomStream.AGENTS);
    switch (call.action()) {
      case "start" -> {
        // A stop may have overtaken the agent.
        if (!world.isHeld(node, resource)) {
          claim(call);
        }
        world.runs(node, resource, works || draws.chance(500));
      }
      case "promote" -> {
        if (!world.isHeld(node, promoted)) {
          claim(call);
        }
        boolean done = works && world.isRunning(node, resource);
        world.runs(node, promoted, done);
        return code(done);
      }
      case "stop", "demote" -> {
        if (works) {
          world.stopped(node, call.action().equals("stop") ? resource : promoted);
        }
      }
      case "migrate_to" -> {
        return code(works && migrates(call));
      }
      case "migrate_from" -> {
        return code(works && world.isRunning(node, resource));
      }
      case "monitor" -> {
        return monitor(resource, works);
      }
      default -> {
        return OcfExitCode.OK;
      }
    }
    return code(works);
  }

  /** Runs an action of an agent later. A cluster node's timers pause and end with it. */
  void after(Duration delay, Runnable action) {
    if (cluster.remotes().containsKey(node)) {
      cluster.network().time().after(delay, action);
    } else {
      var _ = cluster.network().engine(node, "agents").after(delay, action);
    }
  }

  static NodeName target(AgentCall migration) {
    return new NodeName(migration.parameters().getOrDefault("CRM_meta_migrate_target", ""));
  }

  /** Any machine with power accepts a migration, whether its daemons run or not. */
  private boolean migrates(AgentCall call) {
    NodeName target = target(call);
    boolean possible =
        world.isRunning(node, call.resource())
            && !world.isInside(target, call.resource())
            && isReachable(node)
            && isReachable(target)
            && !isCutFrom(target);
    if (possible) {
      world.migrated(node, target, call.resource());
    }
    return possible;
  }

  private boolean isReachable(NodeName machine) {
    RemoteNode remote = cluster.remotes().get(machine);
    return remote == null
        ? cluster.network().isUp(machine) && !cluster.network().isPaused(machine)
        : remote.isReachable();
  }

  private boolean isCutFrom(NodeName other) {
    InProcessNetwork network = cluster.network();
    return network.names().containsAll(List.of(node, other))
        && (network.isCut(node, other) || network.isCut(other, node));
  }

  private OcfExitCode monitor(String resource, boolean works) {
    if (!world.isHeld(node, resource)) {
      return OcfExitCode.NOT_RUNNING;
    }
    boolean runs = works && world.isRunning(node, resource);
    if (!world.isHeld(node, World.promoted(resource))) {
      return code(runs);
    }
    return runs && world.isRunning(node, World.promoted(resource))
        ? OcfExitCode.PROMOTED
        : OcfExitCode.PROMOTED_FAILED;
  }

  private static OcfExitCode code(boolean works) {
    return works ? OcfExitCode.OK : OcfExitCode.ERROR;
  }
}
