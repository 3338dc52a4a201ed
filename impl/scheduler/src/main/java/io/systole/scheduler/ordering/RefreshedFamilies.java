package io.systole.scheduler.ordering;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.preferences.Families;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.underway.Subjects;
import java.util.List;
import java.util.Set;

/**
 * After a refresh, a resource counts as stopped until its probe, although its claim shows that it
 * may run. The plan then has restarts and notifications in its family that the probe would make
 * needless. So these wait for the probe, unless a stop that cannot wait needs them.
 */
record RefreshedFamilies(Agenda agenda) {
  private static final ImmutableSet<String> DISTURBING =
      ImmutableSet.of("stop", "demote", "migrate_to", "notify");

  /**
   * @param probes those that confirm a claim, or the connection to a node with claims
   */
  void hold(Set<Action> probes) {
    if (probes.isEmpty()) {
      return;
    }
    Families families = Families.of(agenda.cluster, agenda.ordered.actions().preferences());
    ListMultimap<Resource, Action> answers =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    ListMultimap<Resource, Action> held =
        MultimapBuilder.linkedHashKeys().arrayListValues().build();
    probes.forEach(
        probe -> answers.put(families.representative(requireNonNull(probe.resource())), probe));
    Set<Action> required =
        agenda
            .ordered
            .inputs()
            .upTo(agenda.all(one -> one.takesDown() && agenda.isOrder(one) && isRequired(one)));
    agenda.all(one -> agenda.isOrder(one) && DISTURBING.contains(one.task())).stream()
        .filter(one -> !required.contains(one) && !agenda.ordered.isOwed(one))
        .forEach(one -> held.put(families.representative(requireNonNull(one.resource())), one));
    for (Resource family : answers.keySet()) {
      if (held.containsKey(family)) {
        Action known = agenda.ledger.point(family.id(), answers.get(family));
        agenda.hold(List.of(known), held.get(family).stream());
      }
    }
  }

  private boolean isRequired(Action takedown) {
    return agenda.stopsForQuorum() || Subjects.mustEnd(requireNonNull(takedown.resource()));
  }
}
