package io.systole.admin.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.ChangeStep;
import io.systole.admin.change.GoalState;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.TemporaryStop;
import io.systole.cib.CibVersion;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.history.RunningOperations;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stops resources before an edit deletes or renames them. After the edit, the cluster could not
 * stop them in the right order, because their constraints would be gone.
 *
 * @param force whether the edit is made at once, even if the resources are unmanaged or cannot stop
 */
public record StopBeforeEdit(ConfigurationEdit edit, boolean force, Duration limit)
    implements Action<CibVersion> {

  @Override
  public CibVersion perform(ActionWorkingCopy target) throws AdminException {
    if (force) {
      target.tolerate(ConfigurationLinter::lacksFenceDevice);
    }
    return perform(
        target,
        cib -> edit.edited(target, cib),
        edit,
        new Manner(force, edit instanceof DeleteResources, limit));
  }

  record Manner(boolean force, boolean deletes, Duration limit) {}

  static CibVersion perform(
      ActionWorkingCopy target, ChangeStep.Rewrite edit, Action<CibVersion> atOnce, Manner manner)
      throws AdminException {
    ClusterState cluster = Services.present(target.cib());
    ClusterState edited = Services.present(edit.of(target.cib()));
    Set<String> kept = primitives(edited);
    Set<String> gone = Sets.difference(primitives(cluster), kept).immutableCopy();
    List<Resource> active =
        manner.force() || !target.access().isLive() ? List.of() : toStop(cluster, gone);
    for (Resource resource : active) {
      if (!resource.status().managed()) {
        throw new AdminException(
            Kind.UNSAFE,
            resource.configId() + " runs and is not managed, so the cluster would not stop it",
            "Manage it again. With --force it is left running.");
      }
    }
    Draft draft = new Draft(target.cib(), Optional.empty());
    String names = String.join(", ", stop(draft, new Going(cluster, active, gone), manner));
    if (names.isEmpty()) {
      return atOnce.perform(target);
    }
    ChangeStep.Hold hold = target.hold("Keep " + names + " stopped", draft.cib(), target.cib());
    target.await(
        new ChangeStep.Wait(
            names + " to stop",
            ImmutableSet.copyOf(gone),
            manner.limit(),
            gone.stream().map(GoalState::stopped).toList()));
    return target.release(hold, edit);
  }

  @Override
  public CibVersion executed(CibVersion planned, CibVersion version) {
    return version;
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  /** The primitives to stop: active ones, and those with a running or planned operation. */
  static List<Resource> toStop(ClusterState cluster, Set<String> ids) {
    Set<String> busy =
        !ids.isEmpty() && RunningOperations.any(cluster.cib())
            ? Sets.intersection(ids, PlanForecast.busy(cluster.cib(), cluster.now()))
            : Set.of();
    return Stream.concat(
            active(cluster, ids).stream(),
            cluster.resources().stream()
                .filter(one -> busy.contains(one.configId()) && one.status().managed()))
        .distinct()
        .toList();
  }

  private record Going(ClusterState cluster, List<Resource> active, Set<String> gone) {}

  /** Edits the draft so that the active resources stop temporarily. Returns their ids. */
  private static Set<String> stop(Draft draft, Going going, Manner manner) throws AdminException {
    ClusterState cluster = going.cluster();
    Set<String> gone = going.gone();
    TemporaryStop stop = TemporaryStop.lasting(cluster.now(), manner.limit());
    Set<String> stopped = new LinkedHashSet<>();
    for (Resource resource : going.active()) {
      Resource top = resource.outermost();
      boolean cloned = top.isClone() || top.isBundle();
      boolean whole =
          cloned
              && (ActivePrimitives.primitives(top).allMatch(one -> gone.contains(one.configId()))
                  || (top.isBundle() && !resource.inReplica()));
      String id = whole ? top.id() : resource.configId();
      // Skip a guest's connection: it has no XML element, and stops with the virtual machine.
      if (stopped.contains(id) || CibFragments.path(cluster.cib(), id).isEmpty()) {
        continue;
      }
      List<String> tail = manner.deletes() ? awaitedTail(cluster, resource, gone) : List.of();
      if (tail.contains(id)) {
        TemporaryStop.setAside(draft, tail);
        stopped.addAll(tail);
      } else if (cloned && !whole) {
        stop.disable(draft, id);
      } else {
        stop.ban(draft, id, Optional.empty());
      }
      stopped.add(id);
    }
    return stopped;
  }

  /**
   * The members that the edit removes from the end of a group, such as b and c of (a, b, c). Empty
   * if the whole group is removed, or if nothing is ordered after the group or its clone.
   */
  private static List<String> awaitedTail(ClusterState cluster, Resource member, Set<String> gone) {
    Resource group = member.parent();
    if (group == null || !group.isGroup()) {
      return List.of();
    }
    List<String> tail =
        group.children().stream()
            .map(Resource::configId)
            .dropWhile(id -> !gone.contains(id))
            .toList();
    boolean last = gone.containsAll(tail) && tail.size() < group.children().size();
    return last
            && Preferences.of(cluster).orderings().stream()
                .anyMatch(order -> group.top().equals(order.first().resource()))
        ? tail
        : List.of();
  }

  private static Set<String> primitives(ClusterState cluster) {
    return cluster.resources().stream()
        .filter(one -> one.isPrimitive() && !one.outermost().orphan())
        .map(Resource::configId)
        .collect(toImmutableSet());
  }

  private static List<Resource> active(ClusterState cluster, Set<String> ids) {
    return cluster.resources().stream()
        .filter(one ->
            one.isPrimitive()
                && ids.contains(one.configId())
                && !ActivePrimitives.nodes(one).isEmpty())
        .toList();
  }
}
