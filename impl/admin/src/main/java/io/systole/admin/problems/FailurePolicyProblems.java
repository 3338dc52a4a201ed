package io.systole.admin.problems;

import static com.google.common.base.Strings.lenientFormat;
import static io.systole.admin.problems.Problem.Severity.NOTICE;
import static io.systole.admin.problems.Problem.Severity.WARNING;

import com.google.common.primitives.Ints;
import io.systole.admin.actions.MoveOrBanConstraint;
import io.systole.admin.problems.Problem.Kind;
import io.systole.admin.problems.Problem.Response;
import io.systole.admin.problems.Problem.Since;
import io.systole.admin.status.ToleratedFailureMatcher;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.cib.history.ToleratedFailures;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Resource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports ignored failures, paused monitors and failed primaries that are kept stopped. */
record FailurePolicyProblems(ClusterState cluster) {

  Stream<Problem> all() {
    return Stream.of(holds(), tolerated(), pauses()).flatMap(all -> all);
  }

  private Stream<Problem> holds() {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    cluster.cib().child("configuration").stream()
        .flatMap(configuration -> FailedPrimaryBan.all(configuration).stream())
        .forEach(hold ->
            nodes.computeIfAbsent(hold.resource(), _ -> new ArrayList<>()).add(hold.node()));
    return nodes.entrySet().stream()
        .map(one ->
            Problem.of(
                    Kind.HELD_PRIMARY,
                    WARNING,
                    one.getKey(),
                    one.getKey() + " is held stopped on " + String.join(", ", one.getValue()))
                .because(Optional.of("it has failed there as a primary"))
                .with(
                    Response.advising(
                        "Rebuild its data there",
                        List.of(Remedies.onResource("release", one.getKey())))));
  }

  private Stream<Problem> tolerated() {
    Map<String, Problem> latest = new LinkedHashMap<>();
    ToleratedFailureMatcher.of(cluster).stream()
        .filter(one -> one.hiccup().failures().filter(this::isRecent).isPresent())
        .sorted(Comparator.comparingLong(one -> one.hiccup().failures().orElseThrow().seconds()))
        .forEach(one -> latest.put(one.resource().outermost().id(), tolerated(one)));
    return latest.values().stream();
  }

  private boolean isRecent(ToleratedFailures.Failures failures) {
    return cluster.now() - failures.seconds() < ToleratedFailures.SHOWN.toSeconds();
  }

  private Problem tolerated(ToleratedFailureMatcher.OfResource one) {
    ToleratedFailures hiccup = one.hiccup();
    ToleratedFailures.Failures failures = hiccup.failures().orElseThrow();
    boolean ignored = hiccup.intervalMillis() > 0;
    return Problem.of(
            Kind.TOLERATED,
            NOTICE,
            one.resource().outermost().id(),
            lenientFormat(
                "The %s of %s has failed on %s, and was %s (%s of %s in a row, %s in all)",
                hiccup.operation(),
                hiccup.resource(),
                hiccup.node(),
                ignored ? "ignored" : "tried again",
                failures.inRow(),
                Score.text(Ints.saturatedCast(failures.limit())),
                failures.total()))
        .since(Optional.of(Since.of(Instant.ofEpochSecond(failures.seconds()), cluster.now())))
        .because(Optional.of(failures.reason()).filter(text -> !text.isEmpty()));
  }

  private Stream<Problem> pauses() {
    OperationOptionResolver metas = new OperationOptionResolver(cluster);
    Map<String, Problem> first = new LinkedHashMap<>();
    for (Resource one : cluster.resources()) {
      if (one.operations().stream().anyMatch(operation -> metas.isPaused(one, operation))) {
        first.computeIfAbsent(one.outermost().id(), service -> pause(service, one));
      }
    }
    return first.values().stream();
  }

  private Problem pause(String service, Resource resource) {
    String id = resource.configId();
    if (resource.pausedUntil() <= cluster.now()) {
      return Problem.of(Kind.PAUSED, NOTICE, service, "A monitor of " + id + " is paused")
          .because(Optional.of("a meta-attribute of the operation has enabled=false"));
    }
    String end = MoveOrBanConstraint.end(Instant.ofEpochSecond(resource.pausedUntil()));
    return Problem.of(
            Kind.PAUSED, NOTICE, service, "The monitors of " + id + " are paused until " + end)
        .with(Response.advising("", List.of(Remedies.onResource("resume-monitor", service))));
  }
}
