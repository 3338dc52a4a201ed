package io.systole.admin.metrics;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** How long services have worked, and how long the last failover took. Times are in seconds. */
final class ServiceAvailability {
  private final Map<String, Double> running = new TreeMap<>();
  private final Map<String, Double> down = new TreeMap<>();
  private final Map<String, Double> phases = new TreeMap<>();
  private final Set<String> interrupted = new TreeSet<>();
  private ImmutableSortedMap<String, Boolean> working = ImmutableSortedMap.of();
  private boolean unclean;
  private double counted;
  private double phaseBegan;

  /** Records that the cluster is in this state from {@code now} on. */
  synchronized void observe(ClusterState cluster, double now) {
    count(now);
    ImmutableSortedMap<String, Boolean> next = Services.working(cluster);
    boolean nextUnclean =
        cluster.nodes().stream().anyMatch(node -> node.unclean() && !node.unseen());
    if (unclean && !nextUnclean) {
      phases.put("fenced", now - phaseBegan);
    }
    phaseBegan = unclean == nextUnclean ? phaseBegan : now;
    unclean = nextUnclean;
    if (unclean) {
      interrupted.addAll(Maps.filterValues(working, works -> works).keySet());
    } else if (!interrupted.isEmpty()
        && interrupted.stream().allMatch(id -> next.getOrDefault(id, true))) {
      phases.put("recovered", now - phaseBegan);
      interrupted.clear();
    }
    working = next;
    running.keySet().removeIf(id -> cluster.resource(id) == null);
    down.keySet().retainAll(running.keySet());
  }

  /** Stops counting uptime and downtime, as the cluster's state is unknown from {@code now} on. */
  synchronized void blind(double now) {
    count(now);
    working = ImmutableSortedMap.of();
    interrupted.clear();
    unclean = false;
  }

  synchronized void write(SampleCollector out, double now) {
    count(now);
    working.forEach((id, works) -> out.flag("systole_resource_available", works, "resource", id));
    running.forEach(
        (id, time) -> out.add("systole_resource_running_seconds_total", time, "resource", id));
    down.forEach(
        (id, time) -> out.add("systole_resource_down_seconds_total", time, "resource", id));
    phases.forEach((phase, time) -> out.add("systole_failover_seconds", time, "phase", phase));
  }

  private void count(double now) {
    double passed = Math.max(0, now - counted);
    working.forEach((id, works) -> {
      running.merge(id, works ? passed : 0, Double::sum);
      down.merge(id, works ? 0 : passed, Double::sum);
    });
    counted += passed;
  }
}
