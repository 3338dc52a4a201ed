package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Families;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.LedgerNameResolver;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * After a refresh, makes the restarts and notifications in a family wait for the new probes. Until
 * its probe, a refreshed resource counts as stopped although it probably runs, so those restarts
 * may be needless. An urgent stop, and the actions that it needs, do not wait.
 */
record RefreshProbeOrderings(LivePlanActions live) {
  private static final ImmutableSet<Task> DISTURBING =
      ImmutableSet.of(Task.STOP, Task.DEMOTE, Task.MIGRATE_TO, Task.NOTIFY);

  /**
   * Delays stops, demotions, migrations and notifications until their family's probes have ended.
   *
   * @param probes for each resource, the probes that show whether it still runs
   */
  void hold(SetMultimap<Resource, Action> probes) {
    if (probes.isEmpty()) {
      return;
    }
    Families families = Families.of(live.cluster, live.ordered.actions().preferences());
    // With a placement strategy, all resources compete for capacity, and so form one family.
    UnaryOperator<Resource> family =
        live.cluster.options().placementStrategy().equals("default")
            ? families::representative
            : _ -> live.cluster.resources().getFirst();
    ListMultimap<Resource, Action> answers =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    ListMultimap<Resource, Action> held =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    probes.forEach((resource, probe) -> answers.put(family.apply(resource), probe));
    Set<Action> required =
        live.ordered
            .inputs()
            .upTo(live.all(one -> one.takesDown() && live.isOrder(one) && isRequired(one)));
    live.all(one -> live.isOrder(one) && DISTURBING.contains(one.task())).stream()
        .filter(one -> !required.contains(one) && !live.ordered.isOwed(one))
        .forEach(one -> held.put(family.apply(requireNonNull(one.resource())), one));
    for (Resource head : answers.keySet()) {
      if (held.containsKey(head)) {
        Action known = live.ledger.point(head.id(), answers.get(head));
        live.hold(List.of(known), held.get(head).stream());
      }
    }
  }

  private boolean isRequired(Action takedown) {
    return live.stopsForQuorum() || LedgerNameResolver.mustEnd(requireNonNull(takedown.resource()));
  }
}
