package io.systole.scheduler.preferences;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.Preferences.Discovery;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;

/**
 * If a resource has location constraints with {@code resource-discovery=exclusive}, bans it from
 * all nodes that they do not name (Pacemaker Explained, {@code resource-discovery}).
 */
final class ExclusiveDiscoveryRule {

  private final PreferenceBuilder builder;

  ExclusiveDiscoveryRule(PreferenceBuilder builder) {
    this.builder = builder;
  }

  void apply() {
    for (Resource resource : builder.cluster.resources()) {
      if (builder.discovery.isExclusive(resource)
          || builder.discovery.isExclusive(resource.top())) {
        keepToListed(resource);
      }
    }
  }

  private void keepToListed(Resource resource) {
    Scores scores = builder.scores.get(resource.index());
    for (Node node : builder.cluster.nodes()) {
      if (scores.has(node.index())
          && builder.discovery.mode(resource, node) != Discovery.EXCLUSIVE) {
        scores.add(node.index(), -Score.INFINITY);
        builder.contributions.add(
            new ScoreContribution(
                resource,
                node,
                -Score.INFINITY,
                "",
                "resource-discovery=exclusive names only other nodes"));
      }
    }
  }
}
