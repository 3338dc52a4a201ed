package io.systole.scheduler.preferences;

import com.google.common.collect.ImmutableList;
import io.systole.cib.resources.LocationConstraint;
import io.systole.cib.resources.LocationConstraint.Subject;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Preferences.Discovery;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Reads location constraints (Pacemaker Explained, "Location constraints"). */
final class LocationReader {

  private final PreferenceBuilder builder;

  LocationReader(PreferenceBuilder builder) {
    this.builder = builder;
  }

  void read(Element xml) {
    LocationConstraint constraint = LocationConstraint.of(xml, builder.cluster.references());
    for (Subject subject : constraint.named()) {
      for (Resource resource : builder.lookup.resources(subject.id())) {
        read(xml, constraint, resource, subject);
      }
    }
    if (constraint.hasPattern()) {
      for (Resource resource : builder.cluster.topLevel()) {
        constraint
            .matched(resource.id())
            .ifPresent(subject -> read(xml, constraint, resource, subject));
      }
    }
  }

  private void read(
      Element xml, LocationConstraint constraint, Resource resource, Subject subject) {
    Scores scores = new Scores(builder.cluster.nodes().size());
    Optional<LocationConstraint.NodeScore> named = constraint.byNode();
    if (named.isPresent()) {
      Node node = builder.cluster.node(named.get().node());
      if (node != null) {
        scores.set(node.index(), named.get().score());
      }
      apply(xml, resource, role(subject.role()), scores);
      return;
    }
    for (Element rule : constraint.rules()) {
      Scores ruled = new Scores(builder.cluster.nodes().size());
      for (Node node : builder.cluster.nodes()) {
        RuleInput input = input(resource, node, subject.matches());
        builder.recheck.note(rule, input);
        LocationConstraint.score(rule, input).ifPresent(score -> ruled.set(node.index(), score));
      }
      apply(xml, resource, role(rule.attribute("role", subject.role())), ruled);
    }
  }

  /** Treats Started and Unpromoted as "any role", because every instance starts unpromoted. */
  private static Role role(String text) {
    Role role = Role.parse(text).orElse(Role.UNKNOWN);
    return role == Role.UNPROMOTED || role == Role.STARTED ? Role.UNKNOWN : role;
  }

  private RuleInput input(Resource resource, Node node, ImmutableList<String> matches) {
    return builder
        .cluster
        .ruleInput()
        .withNode(node.attributes())
        .withResource(resource.agent())
        .withValues(Parameters.of(builder.cluster, resource, node), resource.meta())
        .withMatches(matches);
  }

  private void apply(Element constraint, Resource resource, Role role, Scores scores) {
    Discovery mode =
        switch (constraint.attribute("resource-discovery", "always")) {
          case "never" -> Discovery.NEVER;
          case "exclusive" -> Discovery.EXCLUSIVE;
          default -> Discovery.ALWAYS;
        };
    apply(constraint.id(), resource, role, scores, mode);
  }

  /** Applies a constraint recursively. In a group only the first member gets the scores. */
  private void apply(String id, Resource resource, Role role, Scores scores, Discovery mode) {
    if (role != Role.UNKNOWN) {
      builder.roleLocations.put(resource, new Preferences.LocationForRole(id, role, scores));
    } else {
      applyScores(id, resource, scores, mode);
      if (resource.isGroup() && resource.parent() == null) {
        builder.groupLocations.put(resource, scores);
      }
    }
    boolean first = true;
    for (Resource child : parts(resource, role)) {
      boolean later = resource.isGroup() && !first;
      apply(id, child, role, later ? zeroed(scores) : scores, mode);
      first = false;
    }
  }

  /**
   * Returns the parts that inherit a location constraint. The clone inside a bundle follows its
   * containers, so that clone inherits only constraints for a role.
   */
  private static List<Resource> parts(Resource resource, Role role) {
    Resource content = resource.isBundle() ? resource.content() : null;
    if (content == null || role == Role.UNKNOWN) {
      return resource.located();
    }
    return List.of(content);
  }

  private void applyScores(String id, Resource resource, Scores scores, Discovery mode) {
    for (Node node : builder.cluster.nodes()) {
      if (!scores.has(node.index())) {
        continue;
      }
      // A bundle's container counts as a node, but only the bundle's own resource may run in it.
      boolean closed = node.isReplica() && !resource.inReplica();
      int score = closed ? -Score.INFINITY : scores.get(node.index());
      builder.scores.get(resource.index()).add(node.index(), score);
      builder.contributions.add(
          new ScoreContribution(resource, node, score, id, "location constraint"));
      if (mode != Discovery.ALWAYS && !(mode == Discovery.NEVER && mayRunUnseen(node, score))) {
        builder.discovery.put(resource, node, mode);
      }
    }
  }

  /**
   * Whether to probe a remote node despite {@code resource-discovery=never}. Its resources keep
   * running even if all cluster nodes lose their status. Only a probe can then find those resources
   * again.
   */
  private boolean mayRunUnseen(Node node, int score) {
    return builder.cluster.origin() == Origin.LIVE && node.isRemote() && score >= 0;
  }

  private static Scores zeroed(Scores scores) {
    Scores zeroed = new Scores(scores.size());
    for (int i = 0; i < scores.size(); i++) {
      if (scores.has(i)) {
        zeroed.set(i, 0);
      }
    }
    return zeroed;
  }
}
