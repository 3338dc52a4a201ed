package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.admin.status.Running;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Stops a resource and lets it start again. A preview shows the stop.
 *
 * @param node of a clone, only the instance there is restarted
 * @param limit of the stop, and again of the start
 * @param progress receives a line before each wait
 */
public record Restart(
    String resource, Optional<String> node, Duration limit, Consumer<String> progress)
    implements Action<String> {

  /** Returns the id of what was restarted: the clone, if the resource is cloned. */
  @Override
  public String perform(Target target) throws AdminException {
    if (!target.access().isLive()) {
      throw AdminException.usage(
          "only a running cluster can restart a resource", "Unset CIB_file and CIB_shadow.");
    }
    ClusterState before = Services.present(target.cib());
    Resource named = Running.instances(before, resource).getFirst();
    boolean cloned = named.top().isClone() || named.top().isBundle();
    String id = cloned ? named.top().id() : named.id();
    Optional<String> only =
        node.isEmpty() ? node : Optional.of(Running.node(before, node.get()).name());
    if (!isActive(before, only)) {
      throw new AdminException(
          Kind.NO_SUCH,
          id
              + " is not running "
              + only.map(name -> "on " + name).orElse("anywhere")
              + " and so cannot be restarted",
          "");
    }
    if (!named.status().managed()) {
      throw new AdminException(
          Kind.ERROR, id + " is not managed", "The cluster would not stop it.");
    }
    TemporaryBan ban = new TemporaryBan(id, only.filter(_ -> cloned), limit);
    TemporaryBan.make(target.access(), List.of(ban), before.now());
    if (target.isRunning()) {
      ClusterState stopped;
      try {
        progress.accept("Waiting for " + id + " to stop");
        stopped = TemporaryBan.settled(target, List.of(named.outermost()), limit);
        if (isActive(stopped, only)) {
          throw TemporaryBan.failed(id, "stop");
        }
      } finally {
        TemporaryBan.lift(target.access(), List.of(ban));
      }
      progress.accept("Waiting for " + id + " to start again");
      ClusterState after = TemporaryBan.settled(target, interrupted(before, stopped), limit);
      // A migrating primitive is active on two nodes.
      long primitives =
          Running.instances(before, resource).stream().flatMap(Running::primitives).count();
      if (places(after).size() < Math.min(places(before).size(), primitives)) {
        throw TemporaryBan.failed(id, "start");
      }
    }
    return id;
  }

  /** The primitives that have stopped: those of the resource, and of its dependents. */
  private static List<Resource> interrupted(ClusterState before, ClusterState stopped) {
    return before.resources().stream()
        .filter(Resource::isPrimitive)
        .filter(one -> {
          Resource later = stopped.resource(one.id());
          return later != null && later.status().running().size() < one.status().running().size();
        })
        .toList();
  }

  private boolean isActive(ClusterState cluster, Optional<String> only) throws AdminException {
    return places(cluster).stream()
        .anyMatch(place -> only.orElse(place.name()).equals(place.name()));
  }

  private List<Node> places(ClusterState cluster) throws AdminException {
    return Running.nodes(Running.instances(cluster, resource), false);
  }
}
