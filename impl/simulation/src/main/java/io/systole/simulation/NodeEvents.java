package io.systole.simulation;

import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The events of machines and daemons. Each returns false if there is nothing to act on. */
final class NodeEvents {

  private static final Duration TICK = Duration.ofSeconds(1);

  private final RecordedCluster cluster;
  private final Recorder recorder;
  private final Simulation run;

  /** The nodes that were asked to leave, and that nobody has started again. */
  private final Set<SimNode> leaving = new LinkedHashSet<>();

  private final Set<String> endedRemotes = new TreeSet<>();

  NodeEvents(RecordedCluster cluster) {
    this.cluster = cluster;
    this.recorder = cluster.recorder();
    this.run = cluster.run();
  }

  /** Brings all machines and daemons back. A node that is still leaving returns after that. */
  void mend() {
    endedRemotes.clear();
    for (SimNode node : run.nodes().values()) {
      node.bootIdle(false);
      if (!join(node) && leaving.contains(node)) {
        once(() -> isGone(node), () -> join(node));
      }
    }
    run.machines().forEach(run.power()::restore);
  }

  boolean join(SimNode node) {
    if (!node.isUp() || !node.hasLeft()) {
      return false;
    }
    leaving.remove(node);
    recorder.set(Kind.AWAY, node.name().value(), false);
    node.startManager();
    return true;
  }

  boolean leave(SimNode node) {
    if (isGone(node)) {
      return false;
    }
    leaving.add(node);
    recorder.set(Kind.AWAY, node.name().value(), true);
    node.stopInOrder();
    return true;
  }

  boolean restartAll() {
    List<SimNode> members = cluster.members();
    members.forEach(this::leave);
    once(
        () -> members.stream().allMatch(node -> isGone(node) || !leaving.contains(node)),
        () -> members.forEach(this::join));
    return !members.isEmpty();
  }

  /** The machine stays off until it is fenced or mended. */
  boolean lose(String name) {
    Computer machine = cluster.machine(name);
    if (!machine.isUp()) {
      return false;
    }
    machine.crash();
    run.cluster().world().crashed(machine.name());
    return true;
  }

  boolean strand(SimNode node) {
    node.bootIdle(true);
    return lose(node.name().value());
  }

  /** Spares the node of that name, if there is one. */
  boolean loseAllBut(String spared) {
    boolean any = false;
    for (String node : cluster.layout().nodes()) {
      any |= !node.equals(spared) && lose(node);
    }
    return any;
  }

  boolean kill(String name, Role role) {
    SimNode node = run.node(name);
    if (!node.isUp() || node.daemon(role).isEmpty()) {
      return false;
    }
    recorder.happened(
        role == Role.EXECUTOR ? Kind.EXECUTOR_RESTART : Kind.DAEMON_RESTART,
        name,
        Span.at(recorder.now()));
    node.kill(role);
    return true;
  }

  boolean killRemote(String name) {
    RemoteNode node = Objects.requireNonNull(run.cluster().remotes().get(new NodeName(name)));
    if (node.isUp()) {
      recorder.happened(Kind.EXECUTOR_RESTART, name, Span.at(recorder.now()));
      node.killDaemon();
    }
    return node.isUp();
  }

  /** The daemon is killed again before each of its starts has ended. */
  boolean endRemote(String name) {
    if (!killRemote(name)) {
      return false;
    }
    if (endedRemotes.add(name)) {
      once(
          () -> !endedRemotes.contains(name) || !killRemote(name), () -> endedRemotes.remove(name));
    }
    return true;
  }

  private static boolean isGone(SimNode node) {
    return !node.isUp() || node.hasLeft();
  }

  /** Asks each second, at most until the run ends. */
  private void once(BooleanSupplier condition, Runnable action) {
    run.time()
        .after(
            TICK,
            () -> {
              if (condition.getAsBoolean()) {
                action.run();
              } else {
                once(condition, action);
              }
            });
  }
}
