package io.systole.admin.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.ChangeStep;
import io.systole.admin.change.GoalState;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.TemporaryStop;
import io.systole.cib.CibVersion;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Stops a resource and lets it start again.
 *
 * @param node if present, only the clone's instance on this node is restarted
 * @param limit the longest wait for the stop, and again for the start
 * @param progress receives a line before each wait
 */
public record Restart(
    String resource, Optional<String> node, Duration limit, Consumer<String> progress)
    implements Action<String> {

  /** Returns the id of the restarted resource; for instances of a clone, the clone's id. */
  @Override
  public String perform(ActionWorkingCopy target) throws AdminException {
    if (!target.access().isLive()) {
      throw AdminException.usage(
          "only a running cluster can restart a resource", "Unset CIB_file and CIB_shadow.");
    }
    ClusterState before = Services.present(target.cib());
    Resource named = ActivePrimitives.instances(before, resource).getFirst();
    Resource top = named.outermost();
    boolean cloned = top.isClone() || top.isBundle();
    boolean part =
        cloned
            && node.isEmpty()
            && (named.inReplica() || Stream.ofNullable(named.parent()).anyMatch(Resource::isGroup));
    String id = cloned && !part ? top.id() : named.configId();
    Optional<String> only =
        node.isEmpty() ? node : Optional.of(ActivePrimitives.node(before, node.get()).name());
    requireRestartable(target, named, id, only);

    Draft draft = new Draft(target.cib(), Optional.empty());
    List<String> _ = TemporaryStop.lift(draft, id);
    Element free = draft.cib();
    TemporaryStop stop = TemporaryStop.lasting(before.now(), limit);
    if (part) {
      stop.disable(draft, id);
    } else {
      stop.ban(draft, id, only.filter(_ -> cloned));
    }
    ImmutableSet<String> primitives =
        ActivePrimitives.primitives(top).map(Resource::configId).collect(toImmutableSet());
    ChangeStep.Hold hold =
        target.hold(
            "Keep " + id + " stopped for at most " + limit.toSeconds() + " s", draft.cib(), free);
    target.await(new ChangeStep.Wait(id + " to stop", primitives, limit, List.of(stopped(only))));
    CibVersion _ = target.release(hold, cib -> cib);

    target.await(
        new ChangeStep.Wait(id + " to start again", primitives, limit, startedAsIn(before, named)));
    return id;
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }

  @Override
  public Consumer<String> progress(Session session) {
    return progress;
  }

  private void requireRestartable(
      ActionWorkingCopy target, Resource named, String id, Optional<String> only)
      throws AdminException {
    if (GoalState.missed(List.of(stopped(only)), target.session(), target.cib()).isEmpty()) {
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
  }

  /**
   * The counts lack the members that access lists hide, but the cluster includes those members in
   * its check. So each visible member has a goal of its own, and the whole needs at least one.
   */
  private List<GoalState> startedAsIn(ClusterState before, Resource named) {
    GoalState whole =
        GoalState.started(resource, Math.max(1, ActivePrimitives.count(before, resource)));
    Stream<GoalState> members =
        ActivePrimitives.primitives(named)
            .map(Resource::configId)
            .distinct()
            .map(member -> GoalState.started(member, ActivePrimitives.count(before, member)));
    return Stream.concat(Stream.of(whole), members).distinct().toList();
  }

  private GoalState stopped(Optional<String> only) {
    return only.map(name -> GoalState.off(resource, name)).orElse(GoalState.stopped(resource));
  }
}
