package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Injects faults until it is stopped, and then repairs them all. */
final class Chaos {

  /** The shapes of a network partition. */
  private enum Parting {
    /** Any from any others. */
    TWO_SIDES,
    /** One from all others. */
    ONE_ALONE,
    /** Each from each. */
    ALL_ALONE,
    /** Messages between the two sides are lost in one direction. */
    ONE_DIRECTION
  }

  private static final ImmutableList<Parting> PARTINGS = ImmutableList.copyOf(Parting.values());

  private final Cluster cluster;
  private final FaultOptions options;
  private final Draws draws;
  private final PowerSupply power;
  private final ConfigurationClient client;
  private ImmutableSortedMap<NodeName, SimNode> nodes = ImmutableSortedMap.of();
  private boolean stopped;
  private int faults;

  /**
   * @param draws of which each strike has a series of its own
   */
  Chaos(Cluster cluster, FaultOptions options, Draws draws, PowerSupply power) {
    this.power = power;
    this.cluster = cluster;
    this.options = options;
    this.draws = draws;
    this.client = new ConfigurationClient(cluster);
  }

  void nodesAre(ImmutableSortedMap<NodeName, SimNode> all) {
    nodes = all;
  }

  ConfigurationClient client() {
    return client;
  }

  int faults() {
    return faults;
  }

  /** From now on faults happen. */
  void begin(Iterable<ScheduledFault> strikes) {
    cluster
        .conditions()
        .failures(options.agentFailuresPerMille(), options.switchFailuresPerMille());
    for (ScheduledFault strike : strikes) {
      later(
          strike.at(),
          () -> {
            if (!stopped) {
              strike(strike, draws.fork(strike.number()));
            }
          });
    }
  }

  /** Faults end, and all that is broken is mended. */
  void end() {
    stopped = true;
    power.attend();
    cluster.conditions().heal();
    cluster.network().heal();
    for (SimNode node : nodes.values()) {
      node.disk().fill(false);
      if (node.isUp()) {
        resume(node);
      }
      if (!node.isUp() || node.hasLeft()) {
        power.restoreSoon(node);
      }
    }
    cluster.remotes().values().stream().filter(node -> !node.isUp()).forEach(power::restoreSoon);
  }

  private void strike(ScheduledFault strike, Draws own) {
    FaultKind kind = strike.kind();
    SimNode node = nodes.values().asList().get(strike.victim() % nodes.size());
    List<RemoteNode> remotes = List.copyOf(cluster.remotes().values());
    if (!remotes.isEmpty()
        && own.chance(400)
        && strikeRemote(remotes.get(strike.victim() % remotes.size()), kind, own)) {
      faults++;
      return;
    }
    if (!node.isUp()) {
      return;
    }
    Role role = node.roles().get(own.below(node.roles().size()));
    cluster.story().told(kind + " of " + node.name() + " (" + role.word() + ")");
    faults += kind == FaultKind.CONFIGURATION_CHANGE ? 0 : 1;
    switch (kind) {
      case NODE_CRASH -> crash(node);
      case NODE_PAUSE -> pause(node, own.between(Duration.ofMillis(300), Duration.ofSeconds(25)));
      case PARTITION -> part(node, own);
      case LINK_CUT -> cut(node, own);
      case CLOG -> clog(node, own);
      case MESSAGE_LOSS -> cluster.network().lose(node.name());
      case DAEMON_KILL -> node.kill(role);
      case CORE_KILL ->
          Role.SUPERVISED.stream().filter(one -> one != Role.EXECUTOR).forEach(node::kill);
      case SOCKETS_SLOW -> slow(node::slowSockets, Duration.ofMillis(300), own);
      case DISK_SLOW -> slow(node::slowDisk, Duration.ofSeconds(8), own);
      case OTHER_BUILD -> awhile(node::install, own);
      case DISK_LIES -> awhile(node.disk()::lie, own);
      case EPOCHS_MISSED -> {
        Role deaf = own.chance(500) ? Role.EXECUTOR : Role.FENCER;
        awhile(denied -> node.denyEpochs(deaf, denied), own);
      }
      case DAEMON_PAUSE ->
          pause(node, role, own.between(Duration.ofMillis(300), Duration.ofSeconds(25)));
      case RESOURCE_FAILURE -> failResource(node, own);
      case DISK_FULL -> awhile(node.disk()::fill, own);
      case CLOCK_STEP -> stepClock(node, own);
      case CONFIGURATION_CHANGE -> client.change(node);
    }
  }

  /** Returns whether the fault is one that this remote node can have now. */
  private boolean strikeRemote(RemoteNode node, FaultKind kind, Draws own) {
    if (!node.isUp()) {
      return false;
    }
    switch (kind) {
      case NODE_CRASH -> power.crash(node);
      case NODE_PAUSE, PARTITION, LINK_CUT, DAEMON_PAUSE -> node.cutCable(own.seconds(1, 60));
      case DAEMON_KILL, CORE_KILL, MESSAGE_LOSS -> node.killDaemon();
      case RESOURCE_FAILURE -> failResource(node, own);
      default -> {
        return false;
      }
    }
    cluster.story().told(kind + " of " + node.name());
    return true;
  }

  void crash(SimNode node) {
    power.crash(node);
  }

  void pause(SimNode node, Duration span) {
    cluster.network().pause(node.name());
    later(span, () -> resume(node));
  }

  private void resume(SimNode node) {
    cluster.network().resume(node.name());
    node.roles().forEach(node::resume);
  }

  void pause(SimNode node, Role role, Duration span) {
    node.pause(role);
    later(span, () -> node.resume(role));
  }

  private void part(SimNode node, Draws own) {
    Predicate<NodeName> drawn = name -> own.chance(500);
    Set<NodeName> one = nodes.keySet().stream().filter(drawn).collect(Collectors.toSet());
    Set<NodeName> other = Sets.difference(nodes.keySet(), one);
    switch (PARTINGS.get(own.below(PARTINGS.size()))) {
      case TWO_SIDES -> partition(List.of(one, other));
      case ONE_ALONE ->
          partition(List.of(Sets.difference(nodes.keySet(), ImmutableSet.of(node.name()))));
      case ALL_ALONE -> partition(List.of());
      case ONE_DIRECTION -> {
        cluster.story().told(ImmutableSortedSet.copyOf(other) + " do not hear the others");
        one.forEach(from -> other.forEach(to -> cluster.network().cut(from, to)));
      }
    }
    later(own.seconds(2, 40), () -> cluster.network().heal());
  }

  void partition(List<Set<NodeName>> parts) {
    cluster.story().told("parts " + parts.stream().map(ImmutableSortedSet::copyOf).toList());
    cluster.network().partition(parts);
  }

  private void cut(SimNode from, Draws own) {
    SimNode to = nodes.values().asList().get(own.below(nodes.size()));
    if (to != from) {
      cluster.network().cut(from.name(), to.name());
      later(own.seconds(1, 20), () -> cluster.network().heal());
    }
  }

  private void clog(SimNode node, Draws own) {
    cluster.network().clog(node.name(), own.between(Duration.ofMillis(100), Duration.ofSeconds(3)));
    later(own.seconds(1, 20), () -> cluster.network().heal());
  }

  private void failResource(Computer node, Draws own) {
    ImmutableSortedSet<String> running = cluster.world().runningOn(node.name());
    if (!running.isEmpty()) {
      String resource = running.asList().get(own.below(running.size()));
      if (own.chance(500)) {
        cluster.story().told(resource + " ends by itself on " + node.name());
        cluster.world().stopped(node.name(), resource);
      } else {
        cluster.story().told(resource + " ceases to work on " + node.name());
        cluster.world().runs(node.name(), resource, false);
      }
    }
  }

  private void stepClock(SimNode node, Draws own) {
    node.clock().jump(own);
    cluster.story().told("the clock of " + node.name() + " is set to " + node.clock());
  }

  private void awhile(Consumer<Boolean> condition, Draws own) {
    condition.accept(true);
    later(own.seconds(1, 20), () -> condition.accept(false));
  }

  private void slow(Consumer<Duration> delay, Duration most, Draws own) {
    Duration drawn = own.between(Duration.ofMillis(10), most);
    awhile(slow -> delay.accept(slow ? drawn : Duration.ZERO), own);
  }

  private void later(Duration span, Runnable action) {
    cluster.network().time().after(span, action);
  }
}
