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
record RefreshProbeOrderings(LivePlanActions agenda) {
  private static final ImmutableSet<Task> DISTURBING =
      ImmutableSet.of(Task.STOP, Task.DEMOTE, Task.MIGRATE_TO, Task.NOTIFY);

  /**
   * @param probes the probes that confirm claims, by the claimed resource or its connection
   */
  void hold(SetMultimap<Resource, Action> probes) {
    if (probes.isEmpty()) {
      return;
    }
    Families families = Families.of(agenda.cluster, agenda.ordered.actions().preferences());
    // With a placement strategy, all resources compete for capacity, and so form one family.
    UnaryOperator<Resource> family =
        agenda.cluster.options().placementStrategy().equals("default")
            ? families::representative
            : _ -> agenda.cluster.resources().getFirst();
    ListMultimap<Resource, Action> answers =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    ListMultimap<Resource, Action> held =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    probes.forEach((resource, probe) -> answers.put(family.apply(resource), probe));
    Set<Action> required =
        agenda
            .ordered
            .inputs()
            .upTo(agenda.all(one -> one.takesDown() && agenda.isOrder(one) && isRequired(one)));
    agenda.all(one -> agenda.isOrder(one) && DISTURBING.contains(one.task())).stream()
        .filter(one -> !required.contains(one) && !agenda.ordered.isOwed(one))
        .forEach(one -> held.put(family.apply(requireNonNull(one.resource())), one));
    for (Resource head : answers.keySet()) {
      if (held.containsKey(head)) {
        Action known = agenda.ledger.point(head.id(), answers.get(head));
        agenda.hold(List.of(known), held.get(head).stream());
      }
    }
  }

  private boolean isRequired(Action takedown) {
    return agenda.stopsForQuorum()
        || LedgerNameResolver.mustEnd(requireNonNull(takedown.resource()));
  }
}
