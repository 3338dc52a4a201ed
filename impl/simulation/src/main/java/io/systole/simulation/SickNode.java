package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Keeps one node sick, and checks promise 7: the others recover within a stated time. */
final class SickNode {

  /** From the crash of all resources until they run again. */
  private static final Duration TIME_TO_RECOVER = Duration.ofMinutes(5);

  /** A node whose agents hang stays off after its fourth fencing. Each takes two timeouts. */
  private static final Duration TIME_BESIDE_HANGING_AGENTS = Duration.ofMinutes(10);

  /** In so many of a thousand schedules the repaired node has to serve alone. */
  private static final int SERVING_PER_MILLE = 250;

  private static final Duration RENEW_EVERY = Duration.ofMillis(500);
  private static final Duration TIME_FOR_A_CHANGE = Duration.ofSeconds(5);
  private static final ImmutableList<Sickness> KINDS = ImmutableList.copyOf(Sickness.values());

  private final Simulation run;
  private final Cluster cluster;
  private final SimNode node;
  private final Sickness kind;
  private final Role role;
  private final ImmutableSortedMap<NodeName, SimNode> healthy;

  SickNode(Simulation run) {
    this.run = run;
    this.cluster = run.cluster();
    Draws draws = cluster.draws(RandomStream.SICKNESS);
    this.node = run.nodes().values().asList().get(draws.below(run.nodes().size()));
    List<Sickness> kinds =
        KINDS.stream()
            .filter(one -> one != Sickness.DEVICES_SILENT || node.watchdog().isEmpty())
            .toList();
    this.kind = kinds.get(draws.below(kinds.size()));
    this.role = node.roles().get(draws.below(node.roles().size()));
    this.healthy = ImmutableSortedMap.copyOf(Maps.filterValues(run.nodes(), one -> one != node));
  }

  void begin() {
    cluster.story().told(this + " begins");
    node.health().fallSick(kind, role);
    if (kind == Sickness.DAEMON_CANNOT_START) {
      node.kill(role);
    }
    if (kind == Sickness.AGENTS_HANG && cluster.world().runningOn(node.name()).isEmpty()) {
      run.chaos().crash(node); // An idle node runs agents only for the probes after a boot.
    }
    renew();
  }

  /** A reboot or the end of another fault would end these. */
  private void renew() {
    Health health = node.health();
    if (node.isUp() && health.suffers(Sickness.NODE_PAUSED)) {
      cluster.network().pause(node.name());
    }
    node.daemon(role)
        .filter(daemon -> !daemon.process().isPaused())
        .filter(_ -> canBeFenced() && health.suffers(Sickness.DAEMON_PAUSED))
        .ifPresent(_ -> node.pause(role));
    for (NodeName other : healthy.keySet()) {
      if (health.suffers(Sickness.MUTE) || health.has(Sickness.ENGINE_HANGS)) {
        cutUnlessCut(node.name(), other);
      }
      if (health.has(Sickness.ENGINE_HANGS)) {
        cutUnlessCut(other, node.name());
      }
    }
    if (health.has(kind)) {
      run.time().after(RENEW_EVERY, this::renew);
    }
  }

  /** Nothing resets a node whose supervisor hangs before it has opened the watchdog. */
  private boolean canBeFenced() {
    return role != Role.SUPERVISOR || node.watchdog().map(SimulatedWatchdog::counts).orElse(true);
  }

  private void cutUnlessCut(NodeName from, NodeName to) {
    if (!cluster.network().isCut(from, to)) {
      cluster.network().cut(from, to);
    }
  }

  /**
   * Checks that the others recover from the storm, then from a crash of all resources, and that
   * they take a change. At the end the node is repaired.
   */
  void outlast() {
    Convergence rest = new Convergence(cluster, healthy);
    await(rest, SimulationOptions.TIME_TO_CONVERGE);
    if (kind == Sickness.DEVICES_SILENT && node.isUp()) {
      run.chaos().crash(node);
    }
    cluster.story().told("all resources crash");
    for (String resource : cluster.world().runOnce()) {
      cluster.world().runningOn(resource).forEach(on -> cluster.world().stopped(on, resource));
    }
    await(rest, TIME_TO_RECOVER);
    awaitChange();
    if (!node.health().tookEffect()) {
      cluster.promises().broken(Promise.FAULTS_TAKE_EFFECT, this + " had no effect");
    }
    cluster.story().told(this + " ends");
    if (kind == Sickness.ENGINE_HANGS && node.isUp()) {
      run.chaos().crash(node);
    }
    node.health().cure();
    run.chaos().end();
    if (cluster.draws(RandomStream.SICKNESS).chance(SERVING_PER_MILLE)) {
      awaitServiceByRepairedNode();
    }
  }

  /** The other nodes go on standby, so the repaired one has to run all resources. */
  private void awaitServiceByRepairedNode() {
    run.converge(SimulationOptions.TIME_TO_CONVERGE);
    cluster.story().told("all nodes but " + node.name() + " go on standby");
    healthy.keySet().forEach(this::putOnStandby);
    run.await(
        Promise.CONVERGES,
        SimulationOptions.TIME_TO_CONVERGE,
        () ->
            cluster.world().runOnce().stream()
                .filter(resource -> !runsBesideStandby(resource))
                .map(resource -> resource + " does not move to the repaired " + node.name())
                .collect(ImmutableList.toImmutableList()));
  }

  /** A disk that was full refuses changes until it is tried again, so the client repeats them. */
  private void putOnStandby(NodeName other) {
    CibEdit edit = ConfigurationClient.standby(run.idOf(other), other);
    run.await(
        Promise.CONVERGES,
        TIME_TO_RECOVER,
        () -> {
          CompletableFuture<Element> answer = run.chaos().client().send(node, edit);
          run.runFor(TIME_FOR_A_CHANGE);
          return answer.state() == Future.State.SUCCESS
              ? ImmutableList.of()
              : ImmutableList.of("the repaired " + node.name() + " takes no change");
        });
  }

  private boolean runsBesideStandby(String resource) {
    Set<NodeName> places = cluster.world().runningOn(resource);
    return !places.isEmpty() && Collections.disjoint(places, healthy.keySet());
  }

  private void await(Convergence rest, Duration longest) {
    run.await(
        Promise.OTHERS_RECOVER,
        kind == Sickness.AGENTS_HANG ? TIME_BESIDE_HANGING_AGENTS : longest,
        () -> beside(rest.whatIsMissing()));
  }

  private void awaitChange() {
    ConfigurationClient client = run.chaos().client();
    int before = client.acknowledged();
    run.await(
        Promise.OTHERS_RECOVER,
        TIME_TO_RECOVER,
        () -> {
          client.change(healthy.values().asList().getFirst());
          run.runFor(TIME_FOR_A_CHANGE);
          return client.acknowledged() > before
              ? ImmutableList.of()
              : beside(ImmutableList.of("no change is taken"));
        });
  }

  private ImmutableList<String> beside(ImmutableList<String> missing) {
    return missing.isEmpty() ? missing : ImmutableList.of("beside " + this + ": " + missing);
  }

  @Override
  public String toString() {
    boolean ofDaemon = kind == Sickness.DAEMON_PAUSED || kind == Sickness.DAEMON_CANNOT_START;
    return kind + " of " + (ofDaemon ? node.nameOf(role) : node.name());
  }
}
