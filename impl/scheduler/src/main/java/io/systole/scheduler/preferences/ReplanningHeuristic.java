package io.systole.scheduler.preferences;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.cib.history.Duty;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.List;

/**
 * Estimates whether a family could start or promote more instances once its duties are done. If so,
 * the DC plans again as soon as the duties end. Those instances then need not wait for the actions
 * of unrelated families. The estimate can be wrong.
 */
record ReplanningHeuristic(
    ClusterState cluster, Preferences preferences, StateAfterDuties outcome) {
  boolean isLeftIn(Families.Family family) {
    // A later plan may start more instances in two cases. A stop frees capacity. Or an unmanaged
    // member blocks starts, but only for as long as the family restarts.
    boolean frees =
        family.duties().stream().anyMatch(one -> one.task() == Duty.Kind.STOP)
            || family.members().stream().anyMatch(one -> !one.status().managed());
    ImmutableListMultimap<String, Resource> wanted =
        Multimaps.index(
            family.members().stream().filter(ReplanningHeuristic::isWanted).iterator(),
            Resource::nameOnNodes);
    return wanted.asMap().values().stream()
        .map(List::copyOf)
        .anyMatch(instances -> (frees && mayStart(instances)) || mayPromote(instances.getFirst()));
  }

  private static boolean isWanted(Resource member) {
    return member.isPrimitive()
        && !member.orphan()
        && member.status().managed()
        && member.status().nextRole() != Role.STOPPED;
  }

  private boolean mayStart(List<Resource> instances) {
    Resource any = instances.getFirst();
    if (outcome.active().get(any.nameOnNodes()).size() >= instances.size()) {
      return false;
    }
    Scores scores = preferences.scores(any);
    return cluster.nodes().stream()
        .filter(node ->
            ScoresAndFailuresDigest.isUsable(node)
                && !node.standby()
                && !outcome.isActive(any, node))
        .anyMatch(node -> scores.has(node.index()) && scores.get(node.index()) >= 0);
  }

  private boolean mayPromote(Resource instance) {
    String name = instance.nameOnNodes();
    return instance.top().promotable()
        && outcome.promoted().get(name).size()
            < Math.min(instance.top().promotedMax(), outcome.active().get(name).size());
  }
}
