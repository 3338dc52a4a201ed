package io.systole.admin.status;

import io.systole.cib.history.ToleratedFailures;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Matches each {@link ToleratedFailures}, a record of tolerated failures, with its resource. */
public final class ToleratedFailureMatcher {
  private ToleratedFailureMatcher() {}

  /** A record of tolerated failures, with its primitive or one instance of that primitive. */
  public record OfResource(Resource resource, ToleratedFailures hiccup) {}

  /**
   * The {@code ToleratedFailures} records of a cluster whose resource and node are still
   * configured.
   */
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
