package io.systole.admin.checks;

import com.google.common.base.Strings;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.status.ToleratedFailureMatcher;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ToleratedFailures;
import io.systole.cib.values.Values;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Resource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warns of operations whose longest recorded run is near their current timeout. */
final class TimeoutChecks {
  private final ClusterState cluster;
  private final Map<List<Object>, Run> longest = new LinkedHashMap<>();

  private record Run(Resource resource, String task, long interval, String node, long millis) {}

  TimeoutChecks(ClusterState cluster) {
    this.cluster = cluster;
  }

  /**
   * Checks how long operations have taken. A history has only a monitor's first run and the last
   * run of other tasks. So this also reads {@code ToleratedFailures}, which records slow runs too.
   */
  void check(Findings out) {
    for (ToleratedFailureMatcher.OfResource one : ToleratedFailureMatcher.of(cluster)) {
      ToleratedFailures hiccup = one.hiccup();
      hiccup
          .slowest()
          .map(ToleratedFailures.Slowest::tookMillis)
          .ifPresent(millis ->
              note(
                  new Run(
                      one.resource(),
                      hiccup.operation(),
                      hiccup.intervalMillis(),
                      hiccup.node(),
                      millis)));
    }
    cluster.resources().stream().filter(one -> !one.orphan()).forEach(this::histories);
    longest.values().forEach(run -> judge(run, out));
  }

  private void histories(Resource resource) {
    resource
        .status()
        .histories()
        .forEach((node, history) ->
            history.entries().stream()
                .map(entry -> new OperationRecord(entry.xml()))
                .filter(OperationRecord::isDone)
                .forEach(call ->
                    note(
                        new Run(
                            resource,
                            call.operation(),
                            call.intervalMillis(),
                            node.name(),
                            Values.millis(call.element().attribute("exec-time", "0") + "ms")
                                .orElse(0)))));
  }

  private void note(Run run) {
    longest.merge(
        List.of(run.resource.configId(), run.task, run.interval),
        run,
        (one, other) -> other.millis > one.millis ? other : one);
  }

  private void judge(Run run, Findings out) {
    long timeout =
        Long.parseLong(
            new OperationOptionResolver(cluster)
                .of(run.resource, run.task, run.interval)
                .getOrDefault("timeout", "0"));
    if (!ToleratedFailures.isNear(run.millis, timeout)) {
      return;
    }
    String role =
        Optional.ofNullable(
                OperationOptionResolver.find(run.resource, run.task, run.interval, true))
            .map(Operation::xml)
            .flatMap(op -> op.attribute("role"))
            .map(" role="::concat)
            .orElse("");
    out.add(
        Check.NEAR_TIMEOUT,
        Strings.lenientFormat(
            "the %s of %s has taken %s on %s, and its timeout is %s",
            run.task,
            run.resource.configId(),
            TimeChart.duration(run.millis),
            run.node,
            TimeChart.duration(timeout)),
        "a timeout of twice the longest run",
        Strings.lenientFormat(
            "systole resource update %s --op '%s%s interval=%s timeout=%ss'",
            run.resource.configId(),
            run.task,
            role,
            run.interval % 1000 == 0 ? run.interval / 1000 + "s" : run.interval + "ms",
            Math.ceilDiv(2 * run.millis, 1000)));
  }
}
