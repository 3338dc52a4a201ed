package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.Optional;

/**
 * A cluster's state, with the details and filters that a display has requested.
 *
 * @param nodes the names of the nodes to show
 */
record FilteredClusterState(
    ClusterState cluster,
    ImmutableSet<DisplayOption> details,
    NameFilter nodes,
    ResourceFilter resources) {

  /** The version shown for a node that lacks Pacemaker's node attribute {@code #feature-set}. */
  private static final String OLD_FEATURES = "<3.15.1";

  static FilteredClusterState of(ClusterState cluster, DisplayOption... details) {
    return new FilteredClusterState(
        cluster,
        Sets.immutableEnumSet(ImmutableSet.copyOf(details)),
        NameFilter.ALL,
        ResourceFilter.NONE);
  }

  boolean has(DisplayOption detail) {
    return details.contains(detail);
  }

  boolean shows(Node node) {
    return nodes.has(node.name());
  }

  boolean isElsewhere(Resource resource) {
    return StatusDisplayData.active(resource, false)
        && StatusDisplayData.places(resource).stream().noneMatch(this::shows);
  }

  /** A node's name. Full detail adds its id and a guest's host: {@code guest@host (id)}. */
  String name(Node node) {
    if (!has(DisplayOption.FULL)) {
      return node.name();
    }
    StringBuilder name = new StringBuilder(node.name());
    Resource connection = node.connection();
    if (node.isGuest() && connection != null) {
      Resource container = connection.container();
      name.append('@');
      if (container != null && !container.status().running().isEmpty()) {
        name.append(container.status().running().getFirst().name());
      }
    }
    if (!node.id().equalsIgnoreCase(node.name())) {
      name.append(" (").append(node.id()).append(')');
    }
    return name.toString();
  }

  /** The feature set of an online cluster node. Remote nodes have none. */
  static Optional<String> features(Node node) {
    return node.online() && node.expectedUp() && node.isMember()
        ? Optional.of(node.attribute("#feature-set").orElse(OLD_FEATURES))
        : Optional.empty();
  }

  Optional<String> description(Resource resource) {
    return has(DisplayOption.DESCRIPTION) || has(DisplayOption.FULL)
        ? resource.xml().attribute("description")
        : Optional.empty();
  }
}
