package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Service;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The true state of nodes and resources. Daemons see it only through agents.
 *
 * <p>A node <em>holds</em> a resource from the moment its start begins until a stop has succeeded,
 * the power was cut, or the resource has gone without leaving anything behind; whether it really
 * runs is another matter. A monitor reports "not running" where nothing is held and nowhere else,
 * which is what Pacemaker asks of agents. After a crash the node holds nothing, but nobody knows:
 * it is <em>suspected</em> until it was fenced or has booted again.
 */
final class World {

  private final ImmutableSortedSet<String> runOnce;
  private final List<Limit> limits;
  private final Promises promises;
  private final Story story;
  private final Set<List<String>> falseAlarms = new HashSet<>();
  private final Map<NodeName, SortedSet<String>> held = new TreeMap<>();
  private final Map<NodeName, SortedSet<String>> suspected = new TreeMap<>();
  private final Map<NodeName, SortedSet<String>> running = new TreeMap<>();
  private final SortedSet<NodeName> unfenced = new TreeSet<>();
  private final SortedMap<String, Integer> startsByResource = new TreeMap<>();
  private final Map<String, Runnable> watches = new TreeMap<>();
  private final Map<NodeName, String> machines = new TreeMap<>();
  private int starts;
  private int fencings;
  private int writeTimeouts;

  World(Workload workload, Promises promises, Story story) {
    this.runOnce = workload.runOnce();
    this.limits = workload.limits();
    this.promises = promises;
    this.story = story;
  }

  /** An agent begins to start a resource. */
  void startBegun(NodeName node, String resource) {
    if (runOnce.contains(resource)) {
      promises.handle(ClusterStep.of(ClusterStep.Kind.START, node, resource));
      checkAlone(held, Promise.RUNS_ONCE, node, resource, "which holds it");
      checkAlone(
          suspected,
          Promise.FENCED_BEFORE_RECOVERY,
          node,
          resource,
          "which crashed with it and was not fenced");
    }
    limits.stream()
        .filter(limit -> limit.names().contains(resource))
        .forEach(limit -> checkRoom(limit, node, resource));
    if (resource.equals(SimulatedCib.NEEDS_STORAGE) && !unfenced.contains(node)) {
      promises.broken(Promise.UNFENCED_BEFORE_START, resource + " is started on " + node);
    }
    starts++;
    startsByResource.merge(resource, 1, Integer::sum);
    of(held, node).add(resource);
  }

  /** The promoted role of a clone counts as a resource of its own that may run once. */
  static String promoted(String resource) {
    return Service.promoted(resource);
  }

  /** A resource has moved without a stop. */
  void migrated(NodeName from, NodeName to, String resource) {
    story.told(resource + " migrates from " + from + " to " + to);
    stopped(from, resource);
    startBegun(to, resource);
    runs(to, resource, true);
  }

  /** Declares that a resource is the virtual machine or the container of a guest. */
  void addGuest(NodeName guest, String machine) {
    machines.put(guest, machine);
  }

  boolean isInside(NodeName guest, String machine) {
    return machine.equals(machines.get(guest));
  }

  /** The node may use the storage until it is fenced. */
  void unfenced(NodeName node) {
    unfenced.add(node);
  }

  ImmutableSortedMap<String, Integer> startsByResource() {
    return ImmutableSortedMap.copyOf(startsByResource);
  }

  void writeTimedOut(NodeName node, String operation) {
    story.told(operation + " on " + node + " times out in a write");
    writeTimeouts++;
  }

  int writeTimeouts() {
    return writeTimeouts;
  }

  /** How many starts have begun so far. */
  int starts() {
    return starts;
  }

  private void checkAlone(
      Map<NodeName, SortedSet<String>> holders,
      Promise promise,
      NodeName node,
      String resource,
      String why) {
    for (Map.Entry<NodeName, SortedSet<String>> other : holders.entrySet()) {
      if (!other.getKey().equals(node) && other.getValue().contains(resource)) {
        promises.broken(
            promise,
            resource + " is started on " + node + " beside " + other.getKey() + ", " + why);
      }
    }
  }

  private void checkRoom(Limit limit, NodeName node, String resource) {
    if (isHeld(node, resource)) {
      return;
    }
    List<String> others = instances(held, limit);
    String how = resource + " is started on " + node + " beyond its limit of " + limit.most();
    if (others.size() >= limit.most()) {
      promises.broken(Promise.RUNS_ONCE, how + ", beside " + others);
    }
    List<String> lost = instances(suspected, limit);
    if (others.size() + lost.size() >= limit.most()) {
      promises.broken(Promise.FENCED_BEFORE_RECOVERY, how + ", before the fencing of " + lost);
    }
  }

  private static List<String> instances(Map<NodeName, SortedSet<String>> holders, Limit limit) {
    return holders.entrySet().stream()
        .flatMap(on ->
            on.getValue().stream()
                .filter(limit.names()::contains)
                .map(name -> name + " on " + on.getKey()))
        .toList();
  }

  /** The resource begins or ceases to work, whatever anybody thinks of it. */
  void runs(NodeName node, String resource, boolean now) {
    if (now) {
      of(running, node).add(resource);
    } else if (of(running, node).remove(resource)) {
      // A primary that loses its role also loses a process.
      watches.getOrDefault(node + " " + resource.replace(promoted(""), ""), () -> {}).run();
    }
  }

  /** Runs an action when the resource ceases to work there, in place of any earlier one. */
  void watch(NodeName node, String resource, Runnable ended) {
    watches.put(node + " " + resource, ended);
  }

  /** The instances, as node and resource, with an ended process that no monitor has looked at. */
  Set<List<String>> falseAlarms() {
    return falseAlarms;
  }

  boolean isRunning(NodeName node, String resource) {
    return of(running, node).contains(resource);
  }

  boolean isRunning(String resource) {
    return anywhere(running, resource);
  }

  boolean isHeld(NodeName node, String resource) {
    return of(held, node).contains(resource);
  }

  boolean isHeld(String resource) {
    return anywhere(held, resource);
  }

  boolean isSuspected(String resource) {
    return anywhere(suspected, resource);
  }

  private static boolean anywhere(Map<NodeName, SortedSet<String>> sets, String resource) {
    for (SortedSet<String> ofNode : sets.values()) {
      if (ofNode.contains(resource)) {
        return true;
      }
    }
    return false;
  }

  /** Nothing is left of the resource: a stop has succeeded, or it ended by itself. */
  void stopped(NodeName node, String resource) {
    promises.handle(ClusterStep.of(ClusterStep.Kind.STOP, node, resource));
    of(held, node).remove(resource);
    runs(node, resource, false);
    if (isHeld(node, promoted(resource))) {
      stopped(node, promoted(resource));
    }
  }

  /** Power is gone by a fault, so nobody knows of it. */
  void crashed(NodeName node) {
    promises.handle(ClusterStep.of(ClusterStep.Kind.CRASH, node, ""));
    of(suspected, node).addAll(of(held, node));
    off(node);
  }

  /** A switch has cut the power and reported success. */
  void fenced(NodeName node) {
    promises.handle(ClusterStep.of(ClusterStep.Kind.FENCE, node, ""));
    story.told("power of " + node + " is cut; it held " + of(held, node));
    fencings++;
    unfenced.remove(node);
    of(suspected, node).clear();
    off(node);
  }

  /** How often a power switch has cut a node's power. */
  int fencings() {
    return fencings;
  }

  /** The node has booted. It holds nothing, and can report that itself. */
  void booted(NodeName node) {
    promises.handle(ClusterStep.of(ClusterStep.Kind.BOOT, node, ""));
    of(suspected, node).clear();
  }

  private void off(NodeName node) {
    of(held, node).clear();
    of(running, node).clear();
  }

  /** The nodes on which a resource works. */
  ImmutableSortedSet<NodeName> runningOn(String resource) {
    return running.entrySet().stream()
        .filter(entry -> entry.getValue().contains(resource))
        .map(Map.Entry::getKey)
        .collect(ImmutableSortedSet.toImmutableSortedSet(NodeName::compareTo));
  }

  ImmutableSortedSet<String> runningOn(NodeName node) {
    return ImmutableSortedSet.copyOf(of(running, node));
  }

  /** Each node with each resource that it holds and that may run once. */
  ImmutableList<List<String>> holdings() {
    return held.entrySet().stream()
        .flatMap(on ->
            on.getValue().stream()
                .filter(runOnce::contains)
                .map(resource -> List.of(on.getKey().value(), resource)))
        .collect(ImmutableList.toImmutableList());
  }

  ImmutableSortedSet<String> runOnce() {
    return runOnce;
  }

  private static SortedSet<String> of(Map<NodeName, SortedSet<String>> sets, NodeName node) {
    return sets.computeIfAbsent(node, n -> new TreeSet<>());
  }
}
