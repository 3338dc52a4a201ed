package io.systole.admin.status;

import com.google.common.collect.ImmutableList;

/** All nodes with their condition, by name. */
public record NodeList(ImmutableList<ClusterStatus.Node> nodes) {

  public static NodeList of(ClusterStatus status) {
    return new NodeList(status.nodes().values().asList());
  }
}
