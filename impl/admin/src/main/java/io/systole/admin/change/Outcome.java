package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.WaitForIdle;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.Running;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * The state of the services that a change concerns, once the cluster is idle.
 *
 * @param failures of these services, as lines
 */
public record Outcome(ImmutableList<Service> services, ImmutableList<String> failures) {

  /** How long a command waits unless it is given a time. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(10);

  /**
   * A top-level resource.
   *
   * @param asWanted whether it works, or is stopped because that was asked for
   * @param nodes on which any part of it is active
   */
  public record Service(String id, boolean asWanted, ImmutableList<String> nodes) {}

  /**
   * Waits until the cluster is idle.
   *
   * @param concerned ids of resources; others are ignored
   */
  public static Outcome await(Session session, Set<String> concerned, Duration limit)
      throws AdminException {
    try (ClusterClient client = session.cluster()) {
      return of(Services.present(WaitForIdle.until(client, limit, _ -> true)), concerned);
    }
  }

  static Outcome of(ClusterState cluster, Set<String> concerned) {
    Set<Resource> tops =
        cluster.resources().stream()
            .filter(one ->
                !one.orphan()
                    && (concerned.contains(one.id()) || concerned.contains(one.configId())))
            .map(Resource::top)
            .collect(ImmutableSet.toImmutableSet());
    Map<String, Boolean> working =
        cluster.options().is(ClusterOption.STOP_ALL_RESOURCES)
            ? Map.of()
            : Services.working(cluster);
    return new Outcome(
        tops.stream().map(top -> service(top, working)).collect(ImmutableList.toImmutableList()),
        cluster.failedOperations().stream()
            .filter(failed -> tops.contains(failed.resource().top()))
            .map(failed -> ClusterStatus.Failure.of(failed).text())
            .collect(ImmutableList.toImmutableList()));
  }

  private static Service service(Resource top, Map<String, Boolean> working) {
    ImmutableList<String> nodes =
        Running.nodes(top).stream().map(Node::name).collect(ImmutableList.toImmutableList());
    return new Service(top.id(), working.getOrDefault(top.id(), nodes.isEmpty()), nodes);
  }

  public boolean isAsWanted() {
    return services.stream().allMatch(Service::asWanted);
  }
}
