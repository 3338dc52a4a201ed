package io.systole.admin.actions;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibFragments;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.Draft;
import io.systole.admin.plan.Forecast;
import io.systole.admin.status.Running;
import io.systole.cib.CibVersion;
import io.systole.cib.history.RunningOperations;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stops resources before an edit takes their ids out of the configuration. Afterwards the cluster
 * would stop them without their order constraints.
 *
 * @param force whether the edit is made at once, also if they are unmanaged or cannot stop
 */
public record StopFirst(ConfigurationEdit edit, boolean force, Duration limit)
    implements Action<CibVersion> {

  @Override
  public CibVersion perform(Target target) throws AdminException {
    Draft draft = new Draft(target.cib(), Optional.of(target.session().agentCatalog()));
    edit.edit(draft);
    Set<String> gone =
        Sets.difference(
            Set.copyOf(CibFragments.resourceIds(target.cib())),
            Set.copyOf(CibFragments.resourceIds(draft.cib())));
    ClusterState cluster = Services.present(target.cib());
    List<Resource> active = force || !target.access().isLive() ? List.of() : toStop(cluster, gone);
    for (Resource resource : active) {
      if (!resource.status().managed()) {
        throw new AdminException(
            Kind.UNSAFE,
            resource.configId() + " runs and is not managed, so the cluster would not stop it",
            "Manage it again. With --force it is left running.");
      }
    }
    if (active.isEmpty() || !target.isRunning()) {
      return edit.perform(target);
    }
    List<TemporaryBan> bans =
        active.stream()
            .map(StopFirst::bannable)
            .distinct()
            .map(id -> new TemporaryBan(id, Optional.empty(), limit))
            .toList();
    try {
      TemporaryBan.make(target.access(), bans, cluster.now());
      target
          .session()
          .caller()
          .notices()
          .accept(
              "Waiting for "
                  + String.join(", ", bans.stream().map(TemporaryBan::resource).toList())
                  + " to stop");
      List<Resource> left = active(TemporaryBan.settled(target, active, limit), gone);
      if (!left.isEmpty()) {
        throw TemporaryBan.failed(left.getFirst().configId(), "stop");
      }
      return edit.perform(target.again());
    } finally {
      TemporaryBan.lift(target.access(), bans);
    }
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  /** A start that waits for a running operation may begin at any moment, so it counts too. */
  static List<Resource> toStop(ClusterState cluster, Set<String> ids) {
    Set<String> busy =
        !ids.isEmpty() && RunningOperations.any(cluster.cib())
            ? Sets.intersection(ids, Forecast.busy(cluster.cib(), cluster.now()))
            : Set.of();
    return Stream.concat(
            active(cluster, ids).stream(),
            cluster.resources().stream()
                .filter(one -> busy.contains(one.configId()) && one.status().managed()))
        .distinct()
        .toList();
  }

  /** The instances of a clone are placed as a whole. */
  private static String bannable(Resource resource) {
    return resource.top().isClone() || resource.top().isBundle()
        ? resource.top().id()
        : resource.id();
  }

  private static List<Resource> active(ClusterState cluster, Set<String> ids) {
    return cluster.resources().stream()
        .filter(one ->
            one.isPrimitive() && ids.contains(one.configId()) && !Running.nodes(one).isEmpty())
        .toList();
  }
}
