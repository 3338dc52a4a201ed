package io.systole.scheduler.actions;

import static io.systole.scheduler.preferences.OrderingRelation.ORDERED;
import static io.systole.scheduler.preferences.OrderingRelation.UNRUNNABLE_FIRST_BLOCKS;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.FencingWatchdogTimeout;
import io.systole.cib.values.Values;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.preferences.Preferences.Discovery;
import io.systole.scheduler.preferences.ResourceDiscoveryModes;
import io.systole.scheduler.state.FenceCause;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds the probes of resources on the nodes where their state is unknown. */
final class Probes {

  private static final ImmutableMap<String, String> EXPECTS_STOPPED =
      ImmutableMap.of("op_target_rc", Integer.toString(OcfResult.NOT_RUNNING));

  private final ActionsBuilder actions;
  private final ResourceDiscoveryModes discovery;
  private final Unfencing unfencing;
  private final GuestProbes guests;
  private final BundleProbes bundles;
  private final Ordering.@Nullable End[] starts;
  private final boolean enabled;

  Probes(ActionsBuilder actions) {
    this.actions = actions;
    this.discovery = actions.preferences.discovery();
    this.unfencing = new Unfencing(actions);
    this.guests = new GuestProbes(actions);
    this.bundles = new BundleProbes(actions, this);
    this.starts = new Ordering.End[actions.cluster.resources().size()];
    this.enabled = actions.cluster.options().is(ClusterOption.ENABLE_STARTUP_PROBES);
  }

  void add() {
    if (!enabled && actions.cluster.nodes().stream().noneMatch(Node::claimsAny)) {
      return;
    }
    List<Resource> open = actions.cluster.topLevel().stream().filter(this::mayNeedProbe).toList();
    for (Node node : actions.cluster.nodes()) {
      if (enabled && !actions.conditions.online(node) && isCutOff(node)) {
        actions.conditions = actions.conditions.lost(node, FenceCause.UNREACHABLE_FOR_PROBES);
      }
      if (!actions.conditions.clean(node) || !(probesAll(node) || node.claimsAny())) {
        continue;
      }
      Optional<String> complete = node.attribute("probe_complete");
      if (complete.isPresent() && !Values.isTrue(complete.get())) {
        Action again =
            actions.action(
                Action.Name.point(Task.PROBES_DONE, "probe_complete-" + node.name()), node, false);
        again.addMeta("op_no_wait", "true");
        continue;
      }
      for (Resource resource : open) {
        // A bundle's container can run only that bundle's own resource, so probe no other there.
        if (resource.isBundle() || !node.isReplica()) {
          add(resource, node);
        }
      }
    }
  }

  private boolean probesAll(Node node) {
    return enabled && node.probesAllowed();
  }

  /** Skips a resource whose state is known on all nodes. This saves most work when idle. */
  private boolean mayNeedProbe(Resource resource) {
    return switch (resource.kind()) {
      case PRIMITIVE -> resource.status().knownCount() < actions.cluster.nodes().size();
      case GROUP -> resource.children().stream().anyMatch(this::mayNeedProbe);
      case CLONE, BUNDLE -> true;
    };
  }

  private boolean isCutOff(Node node) {
    Resource connection = node.connection();
    return node.isRemote()
        && !node.remoteWasFenced()
        && connection != null
        && RemoteReachability.of(actions, node, connection) == RemoteReachability.BROKEN;
  }

  private void add(Resource resource, Node node) {
    switch (resource.kind()) {
      case PRIMITIVE -> addPrimitive(resource, node);
      case GROUP -> resource.children().forEach(member -> add(member, node));
      case CLONE -> addClone(resource, node);
      case BUNDLE -> bundles.add(resource, node);
    }
  }

  private void addClone(Resource clone, Node node) {
    if (discovery.isExclusive(clone) && discovery.mode(clone, node) != Discovery.EXCLUSIVE) {
      actions.neverOn.put(clone, node);
      if (!node.claimsAny()) {
        return;
      }
    }
    List<Resource> instances = actions.numbered(clone);
    if (clone.unique()) {
      instances.forEach(instance -> add(instance, node));
    } else if (!instances.isEmpty()
        && !(instances.getFirst().isPrimitive() && isSeen(clone, node))) {
      add(representative(clone, instances, node), node);
    }
  }

  private static boolean isSeen(Resource clone, Node node) {
    return clone.status().knownOn(node);
  }

  private Resource representative(Resource clone, List<Resource> instances, Node node) {
    for (Resource instance : isSeen(clone, node) ? instances : List.<Resource>of()) {
      if (instance.status().knownOn(node)) {
        return instance;
      }
    }
    for (Resource instance : instances) {
      if (actions.assignment.location(instance) == node) {
        return instance;
      }
    }
    return instances.getFirst();
  }

  boolean addPrimitive(Resource resource, Node node) {
    if (!wanted(resource, node)) {
      return false;
    }
    Action probe = actions.action(resource, Task.MONITOR, node, false);
    probe.optional = false;
    unfencing.order(resource, node, probe, ORDERED);
    if (!resource.status().running().contains(node)) {
      probe.addMeta(EXPECTS_STOPPED);
    } else if (actions.role(resource) == Role.PROMOTED) {
      probe.addMeta("op_target_rc", Integer.toString(OcfResult.PROMOTED));
    }
    Resource outermost = resource.top();
    Resource top = outermost.isClone() ? outermost : resource;
    int flags = Ordering.bits(ORDERED);
    if (!probe.runnable && top.status().running().isEmpty()) {
      flags |= Ordering.bits(UNRUNNABLE_FIRST_BLOCKS);
    }
    actions.orderings.add(new Ordering(Ordering.End.of(probe), start(top), flags));
    for (Action reload : actions.table.of(resource, Task.RELOAD_AGENT, 0)) {
      actions.order(Ordering.End.of(probe), Ordering.End.of(reload), ORDERED);
    }
    return true;
  }

  /** Caches the reference to a resource's start, since the probe on every node needs it. */
  private Ordering.End start(Resource resource) {
    Ordering.End known = starts[resource.index()];
    if (known == null) {
      known = Ordering.End.of(resource, Task.START);
      starts[resource.index()] = known;
    }
    return known;
  }

  private static boolean known(Resource resource, Node node) {
    if (resource.status().knownOn(node) || !resource.anonymousInstance()) {
      return resource.status().knownOn(node);
    }
    if (resource.top().isClone() && !isSeen(resource.top(), node)) {
      return false;
    }
    for (Resource instance : resource.top().children()) {
      if (instance.isPrimitive()
          ? instance.status().knownOn(node)
          : knownPart(instance, resource, node)) {
        return true;
      }
    }
    return false;
  }

  private static boolean knownPart(Resource instance, Resource resource, Node node) {
    return instance.children().stream()
        .anyMatch(c -> c.configId().equals(resource.configId()) && c.status().knownOn(node));
  }

  /**
   * Whether a node was fenced so often that it should stay off, but a watchdog keeps rebooting it.
   * Such a node is unreliable, so it gets as few probes as possible. A failed probe there would
   * keep the resource from running on healthy nodes.
   */
  private boolean shouldBeOff(Node node) {
    if (!node.held()) {
      return false;
    }
    var options = actions.cluster.options();
    return FencingWatchdogTimeout.of(options.values()).isSet()
        && Values.integer(node.attribute("fencing-hold"), 0)
            > options.number(ClusterOption.FENCING_HOLD_LIMIT);
  }

  private boolean wanted(Resource resource, Node node) {
    if (known(resource, node)) {
      return false;
    }
    if (node.claims(resource) && !(resource.orphan() && resource.anonymousInstance())) {
      return guests.needed(resource, node);
    }
    if (resource.orphan() || !probesAll(node)) {
      return false;
    }
    if (shouldBeOff(node) && actions.assignment.location(resource) != node) {
      return false;
    }
    boolean allowed = actions.assignment.scores(resource).has(node.index());
    if (!allowed && discovery.isExclusive(resource)) {
      return false;
    }
    if (node.isReplica()
        && !(resource.inReplica() && actions.preferences.allowed(resource, node))) {
      return false;
    }
    if (!node.isMember() && !possibleBehindConnection(resource, node)) {
      return false;
    }
    if (resource.container() != null && !resource.isConnection()) {
      return false;
    }
    Resource top = resource.top();
    Discovery mode = discovery.mode(resource, node);
    if (discovery.isExclusive(resource) || discovery.isExclusive(top)) {
      if (!allowed || mode != Discovery.EXCLUSIVE) {
        return false;
      }
    }
    if (mode == Discovery.NEVER && !node.hasForgotten()) {
      return false;
    }
    return guests.needed(resource, node);
  }

  /**
   * Whether a resource can be probed on a remote or guest node. Fence devices and connections need
   * a cluster node, and guests cannot be nested.
   */
  private static boolean possibleBehindConnection(Resource resource, Node node) {
    return !resource.isFenceDevice()
        && !resource.isConnection()
        && !(node.isGuest() && resource.contents().stream().anyMatch(Resource::isConnection));
  }
}
