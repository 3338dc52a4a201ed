package io.systole.scheduler.state;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.FailCountKey;
import io.systole.cib.NodeState;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The ages of the failures in a live CIB, measured by a monotonic clock.
 *
 * <p>The CIB dates a failure by the failed node's clock. If that clock is behind, the failure could
 * expire before the resource is recovered. So every failure that still needs recovery starts at age
 * 0 when the scheduler first sees it. Other failures get their age from the CIB's date. A wrong
 * date then only changes how soon the resource may return to the node.
 */
public final class FailureAges {

  /** Takes each age from the recorded date, as for a saved CIB. */
  public static final FailureAges BY_DATE = new FailureAges(ImmutableMap.of(), Duration.ZERO);

  /** The XML element that carries the ages, so that a new DC's scheduler can take them over. */
  public static final String ELEMENT = "failure-ages";

  /** The XML attribute for a failure's age. The element's other attributes identify the failure. */
  public static final String AGE = "age-millis";

  /** The age of the failures that a node has recorded with the same timestamp. */
  public record Age(String nodeId, long dateSeconds, long ageSeconds) {}

  /** The timestamp of a failure, with the id of the node whose clock produced the timestamp. */
  private record Date(String nodeId, long seconds) {}

  /** Identifies a failure. If its history entry is unknown, resource is "" and call is 0. */
  private record Failure(Date date, String resource, int call) {}

  private final ImmutableMap<Failure, Duration> failedAt;
  private final Map<Date, Duration> latest = new LinkedHashMap<>();
  private final Duration elapsed;

  private FailureAges(Map<Failure, Duration> failedAt, Duration elapsed) {
    this.failedAt = ImmutableMap.copyOf(failedAt);
    this.elapsed = elapsed;
    failedAt.forEach((failure, at) -> latest.merge(failure.date(), at, Comparators::max));
  }

  /** Restores the ages that {@link #all} has returned, to plan the same CIB again. */
  public static FailureAges of(List<Age> ages) {
    Map<Failure, Duration> failedAt = new LinkedHashMap<>();
    for (Age age : ages) {
      failedAt.put(
          new Failure(new Date(age.nodeId(), age.dateSeconds()), "", 0),
          Duration.ofSeconds(-age.ageSeconds()));
    }
    return new FailureAges(failedAt, Duration.ZERO);
  }

  /** Lists the ages by node and date, for a snapshot. The ages decide which failures expire. */
  public List<Age> all() {
    return latest.entrySet().stream()
        .map(one ->
            new Age(
                one.getKey().nodeId(),
                one.getKey().seconds(),
                elapsed.minus(one.getValue()).toSeconds()))
        .toList();
  }

  /** Writes the ages as XML, for another scheduler. */
  public Element written() {
    Element.Builder all = Element.builder(ELEMENT);
    failedAt.forEach((failure, at) ->
        all.child(
            Element.builder("failure")
                .attribute("node-id", failure.date().nodeId())
                .attribute("date", failure.date().seconds())
                .attribute("resource", failure.resource())
                .attribute("call", failure.call())
                .attribute(AGE, elapsed.minus(at).toMillis())
                .build()));
    return all.build();
  }

  /** Returns a copy that adds another scheduler's ages. Ages already known here are kept. */
  public FailureAges adopting(Element written, Duration newElapsed) {
    Map<Failure, Duration> all = new LinkedHashMap<>(failedAt);
    for (Element one : written.children()) {
      Failure failure =
          new Failure(
              date(one.attribute("node-id", ""), one.attribute("date", "")),
              one.attribute("resource", ""),
              Values.integer(one.attribute("call", ""), 0));
      long age = Math.max(0, Values.leadingNumber(one.attribute(AGE, "")).orElse(0));
      all.putIfAbsent(failure, newElapsed.minusMillis(age));
    }
    return new FailureAges(all, newElapsed);
  }

  /**
   * Returns the ages of the failures in a newer CIB. Failures that are already known keep aging.
   *
   * @param nowSeconds the wall-clock time
   * @param newElapsed the time by a monotonic clock
   */
  public FailureAges updated(Element cib, long nowSeconds, Duration newElapsed) {
    Update update = new Update(nowSeconds, newElapsed);
    NodeState.all(cib).forEach(update::node);
    return new FailureAges(update.found, newElapsed);
  }

  long seconds(Node node, long date, long nowSeconds) {
    Duration at = latest.isEmpty() ? null : latest.get(new Date(node.id, date));
    return at == null ? nowSeconds - date : elapsed.minus(at).toSeconds();
  }

  private final class Update {
    private final Map<Failure, Duration> found = new LinkedHashMap<>();
    private final long nowSeconds;
    private final Duration now;

    Update(long nowSeconds, Duration now) {
      this.nowSeconds = nowSeconds;
      this.now = now;
    }

    void node(NodeState node) {
      Element state = node.element();
      state
          .at("lrm", "lrm_resources")
          .ifPresent(all -> all.children().forEach(history -> history(state.id(), history)));
      node.transientSets()
          .flatMap(set -> set.children().stream())
          .filter(pair -> FailCountKey.ofTime(pair.attribute("name", "")).isPresent())
          .forEach(pair -> attribute(date(state.id(), pair.attribute("value", ""))));
    }

    private void history(String nodeId, Element history) {
      List<OperationRecord> entries = OperationRecord.in(history);
      for (OperationRecord entry : entries) {
        if (isFailure(entry)) {
          Date date = date(nodeId, entry.element().attribute("last-rc-change", ""));
          Failure failure = new Failure(date, history.id(), entry.callId());
          Duration at = failedAt.get(failure);
          if (at == null) {
            at = awaitsRecovery(entry, entries) ? now : byDate(date);
          }
          found.merge(failure, at, Comparators::max);
        }
      }
    }

    /** Tracks the age of a {@code last-failure} attribute, so that its fail count can expire. */
    private void attribute(Date date) {
      Duration known = latest.get(date);
      found.put(new Failure(date, "", 0), known == null ? byDate(date) : known);
    }

    private Duration byDate(Date date) {
      return now.minusSeconds(Math.clamp(nowSeconds - date.seconds(), 0, Integer.MAX_VALUE));
    }
  }

  private static Date date(String nodeId, String seconds) {
    return new Date(nodeId, Values.leadingNumber(seconds).orElse(0));
  }

  private static boolean isFailure(OperationRecord entry) {
    return !entry.isPending() && !entry.isAsExpected();
  }

  /**
   * Whether the resource still needs recovery from this failure: only monitors have succeeded
   * since. Such a failure must not expire early, or the recovery would be skipped.
   */
  private static boolean awaitsRecovery(OperationRecord failure, List<OperationRecord> entries) {
    return failure.element().id().endsWith("_last_failure_0")
        && entries.stream()
            .noneMatch(later ->
                later.callId() > failure.callId()
                    && later.task() != Task.MONITOR
                    && later.isAsExpected());
  }
}
