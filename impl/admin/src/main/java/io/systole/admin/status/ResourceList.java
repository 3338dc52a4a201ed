package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;

/** All primitives with the nodes on which they are active, in the order of the configuration. */
public record ResourceList(ImmutableList<ClusterStatus.Resource> resources) {

  public static ResourceList of(ClusterStatus status) {
    return new ResourceList(
        status.resources().stream()
            .flatMap(top -> top.primitives().stream())
            .collect(toImmutableList()));
  }
}
