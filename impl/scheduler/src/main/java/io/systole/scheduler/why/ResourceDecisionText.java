package io.systole.scheduler.why;

import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.ActionReason.Simple;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes what the plan does with one primitive, and why. Scores are not covered here. */
final class ResourceDecisionText {

  private static final List<Task> TASKS =
      List.of(Task.STOP, Task.START, Task.DEMOTE, Task.PROMOTE, Task.MIGRATE_TO, Task.RELOAD_AGENT);

  private final Plan plan;
  private final OrderedActions ordered;
  private final Resource resource;
  private final ConfigurationBehindDecision evidence;
  private final List<String> answer;

  ResourceDecisionText(
      Plan plan, Resource resource, ConfigurationBehindDecision evidence, List<String> answer) {
    this.plan = plan;
    this.ordered = plan.ordered();
    this.resource = resource;
    this.evidence = evidence;
    this.answer = answer;
  }

  void give() {
    Node next = ordered.withdrawn(resource) ? null : plan.assignment().node(resource);
    answer.add((isAssumed(resource) ? "After its running operation, " : "") + outcome(next));
    if (!plan.assignment().managed(resource)) {
      answer.add(whyUnmanaged());
      return;
    }
    configured();
    if (ordered.withdrawn(resource)) {
      answer.add(
          "There is no instance on its node of the clone that it has to follow, one for one.");
    }
    actions();
  }

  /** Whether a primitive's state is only the predicted result of a running operation. */
  static boolean isAssumed(Resource resource) {
    return resource.status().histories().values().stream()
        .flatMap(history -> history.entries().stream())
        .flatMap(entry -> entry.xml().attribute(HistoryEntry.PROJECTED).stream())
        .anyMatch(value -> !value.equals(HistoryEntry.POSSIBLY_ACTIVE));
  }

  private String outcome(@Nullable Node next) {
    List<Node> running = resource.status().running();
    String id = resource.id();
    String where = ReasonText.list(running.stream().map(Node::name).toList());
    if (!plan.assignment().managed(resource)) {
      return running.isEmpty()
          ? id + " is stopped, and the cluster leaves it as it is."
          : id + " runs on " + where + ", and the cluster leaves it as it is.";
    }
    if (running.isEmpty()) {
      if (next == null) {
        return id + " is stopped and stays so.";
      }
      Action start = find(Task.START, next);
      boolean possible = start != null && ordered.runnable(start);
      return possible
          ? id + " is stopped and will be started on " + next.name() + "."
          : id + " is stopped; it would be started on " + next.name() + ", but cannot be now.";
    }
    if (next == null) {
      return id + " runs on " + where + " and has to be stopped.";
    }
    if (running.size() == 1 && running.getFirst() == next) {
      Action start = find(Task.START, next);
      boolean impossible = start != null && !ordered.optional(start) && !ordered.runnable(start);
      boolean restarts = start != null && !ordered.optional(start);
      if (impossible) {
        return id + " runs on " + where + ", has to be stopped, and cannot be started again now.";
      }
      return id + " runs on " + where + (restarts ? " and is restarted there." : " and stays.");
    }
    return id + " runs on " + where + " and moves to " + next.name() + ".";
  }

  private @Nullable Action find(Task task, @Nullable Node node) {
    return ordered.actions().table().first(resource, task, 0, node);
  }

  private String whyUnmanaged() {
    ResourceStatus status = resource.status();
    if (status.isHeld()) {
      return "Its stop would end an unmanaged resource on "
          + status.heldFor()
          + ": let the cluster manage that resource, or stop it by hand and refresh it.";
    }
    if (status.blocked() && !status.failed() && status.lacksTicket()) {
      return "Its ticket was lost, and the loss-policy freezes it.";
    }
    if (status.blocked()
        && !status.failed()
        && resource.multipleActive() == Resource.MultipleActive.BLOCK) {
      evidence.addMeta(resource, "multiple-active");
      return (status.running().size() > 1 ? "It" : "Another member of its group")
          + " is active on more nodes than one, and multiple-active is block:"
          + " stop it by hand on all but one, and clean it up.";
    }
    if (status.blocked()) {
      return "An operation failed whose on-fail is block (or which only fencing could mend): clean"
          + " the resource up when the cause is gone.";
    }
    if (status.maintenance() || plan.cluster().options().is(ClusterOption.MAINTENANCE_MODE)) {
      evidence.addOption("maintenance-mode");
      evidence.addMeta(resource, "maintenance");
      return "It is in maintenance.";
    }
    if (plan.cluster().options().fencing() && !plan.cluster().hasFenceDevice()) {
      evidence.addOption("fencing-enabled");
      return "Fencing is enabled and there is no fence device, so nothing may be started or"
          + " stopped: configure one.";
    }
    evidence.addMeta(resource, "is-managed");
    return "Its is-managed is false.";
  }

  private void configured() {
    List<StopRequest> requests = StopRequest.of(plan, resource);
    if (requests.contains(StopRequest.TARGET_ROLE)) {
      answer.add("Its target-role is Stopped: an administrator wants it stopped.");
      evidence.addMeta(resource, "target-role");
    }
    if (requests.contains(StopRequest.STOP_ALL)) {
      answer.add("stop-all-resources stops everything.");
      evidence.addOption("stop-all-resources");
    }
  }

  private void actions() {
    for (Task task : TASKS) {
      for (Action action : ordered.actions().table().of(resource, task, 0)) {
        ActionReason reason = ordered.reason(action);
        if (ordered.optional(action) || reason == Simple.NONE || reason == Simple.NO_NODE) {
          continue;
        }
        String plain = ReasonText.plain(reason);
        String on = action.node() == null ? "" : " on " + action.node();
        answer.add(
            ordered.runnable(action)
                ? "It has to " + verb(task) + on + ": " + plain + "."
                : "It cannot " + verb(task) + on + ": " + plain + ".");
        if (reason == Simple.NO_QUORUM || reason == Simple.QUORUM_FREEZE) {
          evidence.addOption("no-quorum-policy");
        }
      }
    }
  }

  private static String verb(Task task) {
    return switch (task) {
      case MIGRATE_TO -> "migrate";
      case RELOAD_AGENT -> "reload";
      default -> task.word();
    };
  }
}
