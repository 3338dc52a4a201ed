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
 * The troubles of one operation on one node that have caused no recovery. It is a {@code <hiccup>}
 * in the status. Reports read it, and no decision does.
 *
 * @param resource the id under which the node knows it
 */
public record Hiccup(
    String resource,
    String node,
    String operation,
    long intervalMillis,
    Optional<Failures> failures,
    Optional<Slowest> slowest) {

  /** For so long after its last failure, the status reports it. */
  public static final Duration SHOWN = Duration.ofHours(1);

  private static final String SECTION = "hiccups";
  private static final String TAG = "hiccup";

  /** A run is near its timeout from this share on, in percent. */
  private static final int NEAR_PERCENT = 75;

  /**
   * The failures that were met by another try.
   *
   * @param total since the last clean-up
   * @param inRow up to the last one
   * @param limit how many in a row are tolerated
   * @param seconds the time of the last one, since 1970
   */
  public record Failures(long total, long inRow, long limit, long seconds, String reason) {}

  /**
   * The longest run that has come near its timeout.
   *
   * @param seconds its time, since 1970
   */
  public record Slowest(long tookMillis, long seconds) {}

  /** Whether a run that has ended by itself has come near its timeout. */
  public static boolean isNear(long tookMillis, long timeoutMillis) {
    return tookMillis >= timeoutMillis / 100.0 * NEAR_PERCENT;
  }

  /** All that a {@code <cib>} has, also those of resources and nodes that are gone. */
  public static ImmutableList<Hiccup> all(Element cib) {
    return cib.child("status").stream()
        .flatMap(status -> status.children(SECTION).stream())
        .flatMap(section -> section.children(TAG).stream())
        .map(Hiccup::read)
        .collect(toImmutableList());
  }

  /** Names the operation and its node. */
  public String id() {
    return String.join("_", resource, operation, Long.toString(intervalMillis), node);
  }

  /** This one after a later one of the same operation. */
  public Hiccup plus(Hiccup later) {
    long before = failures.map(Failures::total).orElse(0L);
    long longest = slowest.map(Slowest::tookMillis).orElse(0L);
    return new Hiccup(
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

  /** The edit that stores it. Nodes do not overwrite each other. */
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

  /** The edit that deletes it. */
  public CibEdit removed() {
    return new CibEdit.Delete("status", Element.of(TAG, "id", id()));
  }

  private static Hiccup read(Element one) {
    return new Hiccup(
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

  /** Anybody may edit the status, and each time has to be a date. */
  private static long seconds(Element one, String name) {
    return Math.min(number(one, name), 1L << 36);
  }

  private static long number(Element one, String name) {
    return Math.max(0, Values.strictNumber(one.attribute(name, "")).orElse(0L));
  }
}
