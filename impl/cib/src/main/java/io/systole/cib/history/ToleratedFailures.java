package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Records the failures and slow runs of one operation on one node that caused no recovery. The
 * status stores each record as a {@code <hiccup>}. Only reports read them; no decision does.
 *
 * @param resource the id under which the node knows the resource
 */
public record ToleratedFailures(
    String resource,
    String node,
    String operation,
    long intervalMillis,
    Optional<Failures> failures,
    Optional<Slowest> slowest) {

  /** How long status reports mention an operation after its last tolerated failure. */
  public static final Duration SHOWN = Duration.ofHours(1);

  private static final String SECTION = "hiccups";
  private static final String TAG = "hiccup";

  /** An operation counts as slow if it takes at least this percentage of its timeout. */
  private static final int NEAR_PERCENT = 75;

  /**
   * The failures after which the operation was tried again.
   *
   * @param total the number of failures since the last clean-up
   * @param inRow the number of consecutive failures, up to the last failure
   * @param limit the number of consecutive failures that are tolerated
   * @param seconds the time of the last failure, in seconds since 1970
   */
  public record Failures(long total, long inRow, long limit, long seconds, String reason) {}

  /**
   * The slowest execution of the operation, among those that came close to the timeout.
   *
   * @param seconds the time of that execution, in seconds since 1970
   */
  public record Slowest(long tookMillis, long seconds) {}

  /** Whether an operation has used at least 75% of its timeout. */
  public static boolean isNear(long tookMillis, long timeoutMillis) {
    return tookMillis >= timeoutMillis / 100.0 * NEAR_PERCENT;
  }

  /** Reads all tolerated failures in a {@code <cib>}, even of removed resources and nodes. */
  public static ImmutableList<ToleratedFailures> all(Element cib) {
    return cib.child("status").stream()
        .flatMap(status -> status.children(SECTION).stream())
        .flatMap(section -> section.children(TAG).stream())
        .map(ToleratedFailures::read)
        .collect(toImmutableList());
  }

  public String id() {
    return String.join("_", resource, operation, Long.toString(intervalMillis), node);
  }

  /** Merges this record with a later record of the same operation. */
  public ToleratedFailures plus(ToleratedFailures later) {
    long before = failures.map(Failures::total).orElse(0L);
    long longest = slowest.map(Slowest::tookMillis).orElse(0L);
    return new ToleratedFailures(
        resource,
        node,
        operation,
        intervalMillis,
        later
            .failures
            .map(one ->
                new Failures(before + one.total, one.inRow, one.limit, one.seconds, one.reason))
            .or(() -> failures),
        later.slowest.filter(one -> one.tookMillis > longest).or(() -> slowest));
  }

  /** The edit that stores this record. It leaves the records of other nodes untouched. */
  public CibEdit stored() {
    Element.Builder element =
        Element.builder(TAG)
            .attribute("id", id())
            .attribute("resource", resource)
            .attribute("node", node)
            .attribute("operation", operation)
            .attribute("interval", intervalMillis);
    failures.ifPresent(one ->
        element
            .attribute("failures", one.total)
            .attribute("in-row", one.inRow)
            .attribute("limit", one.limit)
            .attribute("failed-at", one.seconds)
            .attribute("reason", one.reason));
    slowest.ifPresent(
        one -> element.attribute("longest", one.tookMillis).attribute("longest-at", one.seconds));
    Element section = Element.of(SECTION).withChildren(List.of(element.build()));
    return new CibEdit.Modify("status", Element.of("status").plus(section), true);
  }

  public CibEdit removed() {
    return new CibEdit.Delete("status", Element.of(TAG, "id", id()));
  }

  private static ToleratedFailures read(Element one) {
    return new ToleratedFailures(
        one.attribute("resource", ""),
        one.attribute("node", ""),
        one.attribute("operation", ""),
        number(one, "interval"),
        one.attribute("failures")
            .map(_ ->
                new Failures(
                    number(one, "failures"),
                    number(one, "in-row"),
                    number(one, "limit"),
                    seconds(one, "failed-at"),
                    one.attribute("reason", ""))),
        one.attribute("longest")
            .map(_ -> new Slowest(number(one, "longest"), seconds(one, "longest-at"))));
  }

  /** Reads a time and caps it to a valid date, since users can edit the status. */
  private static long seconds(Element one, String name) {
    return Math.min(number(one, name), 1L << 36);
  }

  private static long number(Element one, String name) {
    return Math.max(0, Values.strictNumber(one.attribute(name, "")).orElse(0L));
  }
}
