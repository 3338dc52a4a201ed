package io.systole.scheduler.preferences;

import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;

/**
 * The implicit constraints: members of a group stay together, and fence devices run on cluster
 * nodes.
 */
final class ImplicitConstraintRule {

  private final PreferenceBuilder builder;

  ImplicitConstraintRule(PreferenceBuilder builder) {
    this.builder = builder;
  }

  void apply() {
    for (Resource resource : builder.cluster.resources()) {
      if (resource.isGroup()) {
        chain(resource);
      }
      if (resource.isFenceDevice() || resource.isConnection()) {
        keepToMembers(resource);
      }
    }
  }

  private void chain(Resource group) {
    Resource previous = null;
    for (Resource member : group.children()) {
      if (previous != null && group.metaIs(ResourceOption.COLLOCATED)) {
        Colocation colocation =
            new Colocation(
                "#group-members",
                member,
                previous,
                Score.INFINITY,
                Role.UNKNOWN,
                Role.UNKNOWN,
                "#uname",
                member.critical(),
                false);
        builder.dependsOn.put(member, colocation);
        builder.dependents.put(previous, colocation);
      }
      previous = member;
    }
  }

  private void keepToMembers(Resource resource) {
    for (Node node : builder.cluster.nodes()) {
      boolean remote =
          resource.isReplicaConnection() ? !node.isMember() : node.connection() != null;
      if (remote && builder.scores.get(resource.index()).has(node.index())) {
        builder.add(
            resource,
            node,
            -Score.INFINITY,
            "",
            "fence devices and connections run only on cluster nodes");
      }
    }
  }
}
