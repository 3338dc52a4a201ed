package io.systole.scheduler.why;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Score;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Builds the table of the nodes' scores for a resource. */
final class ScoreTables {

  /** The made-up id of the colocations that keep a group together. The CIB has no such id. */
  private static final String GROUP = "#group-members";

  private final Plan plan;

  ScoreTables(Plan plan) {
    this.plan = plan;
  }

  Explanation.Table of(Resource resource) {
    List<ScoreContribution> all = new ArrayList<>();
    plan.preferences().contributions().stream()
        .filter(c -> c.resource() == resource)
        .forEach(all::add);
    plan.assignment().contributions().stream()
        .filter(c -> c.resource() == resource)
        .forEach(all::add);
    List<Explanation.Row> rows = new ArrayList<>();
    for (Node node : plan.cluster().nodes()) {
      rows.add(row(resource, node, all.stream().filter(c -> c.node() == node).toList()));
    }
    rows.sort(
        Comparator.<Explanation.Row, Boolean>comparing(r -> !r.chosen())
            .thenComparing(r -> !r.condition().isEmpty() || !r.allowed())
            .thenComparingLong(r -> -(long) r.total()));
    return new Explanation.Table(resource.id(), ImmutableList.copyOf(rows));
  }

  private Explanation.Row row(Resource resource, Node node, List<ScoreContribution> contributions) {
    Scores scores = plan.assignment().scores(resource);
    boolean allowed = scores.has(node.index());
    int total = scores.get(node.index());
    // A ban counts once, however often it was added.
    Set<ScoreContribution> bans = new LinkedHashSet<>();
    List<ScoreContribution> parts =
        new ArrayList<>(
            contributions.stream()
                .filter(c -> c.score() != 0)
                .filter(c -> c.score() > -Score.INFINITY || bans.add(c))
                .map(ScoreTables::shown)
                .toList());
    int sum = 0;
    for (ScoreContribution part : parts) {
      sum = Score.add(sum, part.score());
    }
    if (allowed && sum != total) {
      int rest = Math.abs(total) >= Score.INFINITY ? total : total - sum;
      parts.add(new ScoreContribution(resource, node, rest, "", unrecorded(resource, node, total)));
    }
    return new Explanation.Row(
        node.name(),
        total,
        allowed,
        NodeConditionText.of(plan.cluster(), node),
        plan.assignment().node(resource) == node && !plan.ordered().withdrawn(resource),
        ImmutableList.copyOf(parts));
  }

  private static ScoreContribution shown(ScoreContribution part) {
    if (!part.element().startsWith("#")) {
      return part;
    }
    String reason = part.element().equals(GROUP) ? part.reason() + " (same group)" : part.reason();
    return new ScoreContribution(part.resource(), part.node(), part.score(), "", reason);
  }

  /** The reason for the part of a score that no recorded contribution explains. */
  private String unrecorded(Resource resource, Node node, int total) {
    Resource top = resource.outermost();
    if (node.isReplica() && Math.abs(total) >= Score.INFINITY) {
      return total > 0
          ? "this container was made for it"
          : "this container of a bundle is for another resource";
    }
    if (total <= -Score.INFINITY
        && (top.isClone() || top.isBundle())
        && plan.assignment().node(resource) == null) {
      return top.id() + " has all the instances that it allows";
    }
    return top == resource
        ? "the placement of colocated resources"
        : "the placement of " + top.id() + " as a whole";
  }
}
