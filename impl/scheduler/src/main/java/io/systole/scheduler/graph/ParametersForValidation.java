package io.systole.scheduler.graph;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the parameters and meta-attributes for an agent's {@code validate-all} action. */
public final class ParametersForValidation {

  private ParametersForValidation() {}

  /** A primitive's parameters on a node, including its start and validate-all parameters. */
  public static ImmutableSortedMap<String, String> parameters(
      ClusterState cluster, Resource primitive, Node node) {
    Map<String, String> all = new TreeMap<>(Parameters.of(cluster, primitive, node));
    for (String task : List.of(Task.START.word(), "validate-all")) {
      Operation operation = OperationOptionResolver.find(primitive, task, 0, true);
      if (operation != null) {
        all.putAll(ActionAttributes.ownParameters(cluster, operation, node));
      }
    }
    return ImmutableSortedMap.copyOf(all);
  }

  /** The {@code CRM_meta_*} that name the node and describe the structure of the resource. */
  public static ImmutableSortedMap<String, String> meta(Resource primitive, Node node) {
    Map<String, String> all = new TreeMap<>();
    all.put(ActionAttributes.ON_NODE, node.name());
    all.put(ActionAttributes.ON_NODE_UUID, node.id());
    for (Resource part = primitive; part != null; part = part.parent()) {
      ActionAttributes.addNature(part, all);
    }
    return ImmutableSortedMap.copyOf(all);
  }
}
