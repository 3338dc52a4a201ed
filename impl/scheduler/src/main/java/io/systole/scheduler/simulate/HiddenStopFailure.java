package io.systole.scheduler.simulate;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A stop failure that takes effect when its resource is removed from the configuration. The removal
 * also drops the {@code on-fail=ignore} that has hidden the failure. The node may then be fenced.
 *
 * @param orphan the resource after its removal
 */
public record HiddenStopFailure(Resource orphan, Node node) {

  /**
   * Finds stop failures that the old CIB's {@code on-fail=ignore} hides, but the new CIB exposes.
   * Both CIBs must have the same status.
   */
  public static List<HiddenStopFailure> between(Element before, Element after) {
    List<HiddenStopFailure> failed =
        Services.present(after).resources().stream()
            .filter(one -> one.isPrimitive() && one.orphan() && one.status().failed())
            .flatMap(
                one -> one.status().running().stream().map(at -> new HiddenStopFailure(one, at)))
            .toList();
    if (failed.isEmpty()) {
      return failed;
    }
    Set<List<String>> active = places(Services.present(before));
    return failed.stream().filter(one -> !active.contains(place(one.orphan, one.node))).toList();
  }

  private static Set<List<String>> places(ClusterState cluster) {
    return cluster.resources().stream()
        .flatMap(one -> one.status().running().stream().map(node -> place(one, node)))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static List<String> place(Resource resource, Node node) {
    return List.of(resource.configId(), node.name());
  }
}
