package io.systole.admin.status;

import io.systole.cib.history.ToleratedFailures;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Matches the recorded failures that caused no recovery to the resources that had them. */
public final class ToleratedFailureMatcher {
  private ToleratedFailureMatcher() {}

  /** Failures that caused no recovery, with the primitive or instance that had them. */
  public record OfResource(Resource resource, ToleratedFailures hiccup) {}

  /** The failures that caused no recovery, except those of deleted resources and nodes. */
  public static List<OfResource> of(ClusterState cluster) {
    List<ToleratedFailures> all = ToleratedFailures.all(cluster.cib());
    Map<String, Resource> byName = new HashMap<>();
    if (!all.isEmpty()) {
      cluster.resources().stream()
          .filter(one -> one.isPrimitive() && !one.orphan())
          .forEach(one -> byName.putIfAbsent(one.nameOnNodes(), one));
    }
    return all.stream()
        .filter(one -> byName.containsKey(one.resource()) && cluster.node(one.node()) != null)
        .map(one -> new OfResource(Objects.requireNonNull(byName.get(one.resource())), one))
        .toList();
  }
}
