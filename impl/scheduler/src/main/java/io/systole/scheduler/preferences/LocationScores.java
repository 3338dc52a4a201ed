package io.systole.scheduler.preferences;

import com.google.common.collect.Lists;
import io.systole.cib.resources.LocationConstraint;
import io.systole.cib.resources.LocationConstraint.Subject;
import io.systole.cib.rules.RuleInput;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the score that each location constraint gives to each node, for display. */
public final class LocationScores {

  private final ClusterState cluster;
  private final ResourceLookup lookup;

  /**
   * The score of one resource on one node.
   *
   * @param id the id of the constraint, or of its rule
   * @param promoted whether the score counts only for the promoted role
   */
  public record Entry(String id, Resource resource, Node node, int score, boolean promoted) {}

  private LocationScores(ClusterState cluster) {
    this.cluster = cluster;
    this.lookup = new ResourceLookup(cluster);
  }

  public static List<Entry> of(ClusterState cluster) {
    LocationScores scores = new LocationScores(cluster);
    List<Entry> entries = new ArrayList<>();
    cluster.cib().at("configuration", "constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_location").stream())
        .forEach(constraint -> scores.read(constraint, entries));
    return entries;
  }

  private void read(Element xml, List<Entry> entries) {
    LocationConstraint constraint = LocationConstraint.of(xml, cluster.references());
    for (Subject subject : constraint.named()) {
      for (Resource resource : lookup.resources(subject.id())) {
        read(xml.id(), constraint, subject, resource, entries);
      }
    }
    for (Resource resource : cluster.topLevel()) {
      constraint
          .matched(resource.id())
          .ifPresent(subject -> read(xml.id(), constraint, subject, resource, entries));
    }
  }

  private void read(
      String id,
      LocationConstraint constraint,
      Subject subject,
      Resource resource,
      List<Entry> entries) {
    Optional<LocationConstraint.NodeScore> named = constraint.byNode();
    if (named.isPresent()) {
      Node node = cluster.node(named.get().node());
      if (node != null) {
        entries.add(new Entry(id, resource, node, named.get().score(), isPromoted(subject.role())));
      }
      return;
    }
    for (Element rule : constraint.rules()) {
      boolean promoted = isPromoted(rule.attribute("role", subject.role()));
      for (Node node : Lists.reverse(cluster.nodes())) {
        LocationConstraint.score(rule, input(resource, node, subject))
            .ifPresent(score -> entries.add(new Entry(rule.id(), resource, node, score, promoted)));
      }
    }
  }

  private static boolean isPromoted(String role) {
    return Role.parse(role).filter(r -> r == Role.PROMOTED).isPresent();
  }

  private RuleInput input(Resource resource, Node node, Subject subject) {
    return cluster
        .ruleInput()
        .withNode(node.attributes())
        .withResource(resource.agent())
        .withValues(Parameters.of(cluster, resource, node), resource.meta())
        .withMatches(subject.matches());
  }
}
