package io.systole.scheduler.state;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A resource's instance attributes, which may depend on the node. */
public final class Parameters {

  private Parameters() {}

  /** The parameters on a node; for a null node, the parameters that depend on no node. */
  public static Map<String, String> of(
      ClusterState cluster, Resource resource, @Nullable Node node) {
    return of(cluster.sets, cluster.now, resource, node);
  }

  /** How long to wait before retrying the connection to a remote node. */
  static long reconnectMillis(AttributeSets sets, long now, Resource connection) {
    String value = of(sets, now, connection, null).get("reconnect_interval");
    return value == null ? 0 : Values.millis(value).orElse(0);
  }

  static Map<String, String> of(
      AttributeSets sets, long now, Resource resource, @Nullable Node node) {
    Map<String, String> configured = configured(sets, now, resource, node);
    return resource.given.isEmpty()
        ? configured
        : ImmutableMap.<String, String>builder()
            .putAll(configured)
            .putAll(resource.given)
            .buildKeepingLast();
  }

  private static Map<String, String> configured(
      AttributeSets sets, long now, Resource resource, @Nullable Node node) {
    Map<String, String> fixed = resource.definition.fixedParameters;
    if (fixed != null) {
      return fixed;
    }
    Map<String, String> found = new LinkedHashMap<>();
    RuleInput input =
        sets.at(now).withResource(resource.agent()).withNode(node == null ? null : node.attributes);
    sets.read(resource.xml, SetKind.PARAMETERS, input, found);
    for (Resource around = resource.parent; around != null; around = around.parent) {
      if (!ruled(sets, around)) {
        // Use the parent's cached parameters, so that a large group's XML is read only once.
        of(sets, now, around, null).forEach(found::putIfAbsent);
        break;
      }
      sets.read(around.xml, SetKind.PARAMETERS, input, found);
    }
    ImmutableMap<String, String> parameters = ImmutableMap.copyOf(found);
    if (!ruled(sets, resource)) {
      resource.definition.fixedParameters = parameters;
    }
    return parameters;
  }

  /** Whether a resource's parameters are the same on every node. */
  public static boolean fixed(ClusterState cluster, Resource resource) {
    return !ruled(cluster.sets, resource);
  }

  static boolean ruled(AttributeSets sets, Resource resource) {
    return resource.definition.fixedParameters == null
        && (sets.ruled(resource.xml, SetKind.PARAMETERS)
            || (resource.parent != null && ruled(sets, resource.parent)));
  }
}
