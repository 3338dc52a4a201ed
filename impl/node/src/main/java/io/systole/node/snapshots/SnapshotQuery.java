package io.systole.node.snapshots;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Asks a node for a list of its snapshots.
 *
 * @param millis the times to list, as bounded ranges of milliseconds since 1970
 * @param states whether snapshots without a plan are listed too
 * @param subject if present, only plans that change this resource or fence this node are listed
 * @param limit the maximum number of entries
 */
public record SnapshotQuery(
    ImmutableRangeSet<Long> millis,
    boolean states,
    Optional<String> subject,
    Order order,
    int limit) {

  public static final String TAG = "snapshots";

  /** The order of a list by time. */
  public enum Order {
    NEWEST_FIRST,
    OLDEST_FIRST
  }

  /** The range between two times, both included. Empty if the start is after the end. */
  public static ImmutableRangeSet<Long> span(long fromMillis, long toMillis) {
    long from = Math.max(0, fromMillis);
    return from > toMillis
        ? ImmutableRangeSet.of()
        : ImmutableRangeSet.of(Range.closed(from, toMillis));
  }

  /** The query for at most {@code further} more entries, from the time {@code restMillis}. */
  public SnapshotQuery continuedAt(long restMillis, int further) {
    Range<Long> rest =
        order == Order.OLDEST_FIRST ? Range.atLeast(restMillis) : Range.atMost(restMillis);
    return new SnapshotQuery(millis.subRangeSet(rest), states, subject, order, further);
  }

  public Element toXml() {
    Element.Builder xml =
        Element.builder(TAG)
            .attribute("limit", limit)
            .attribute("states", Boolean.toString(states))
            .attribute("oldest-first", Boolean.toString(order == Order.OLDEST_FIRST))
            .attribute("subject", subject);
    for (Range<Long> span : millis.asRanges()) {
      xml.child(
          Element.builder("span")
              .attribute("from-millis", span.lowerEndpoint())
              .attribute("to-millis", span.upperEndpoint())
              .build());
    }
    return xml.build();
  }

  static SnapshotQuery of(Element xml) {
    return new SnapshotQuery(
        ImmutableRangeSet.unionOf(
            xml.children("span").stream()
                .map(one ->
                    span(
                        SnapshotCodec.number(one, "from-millis"),
                        SnapshotCodec.number(one, "to-millis")))
                .flatMap(span -> span.asRanges().stream())
                .toList()),
        Values.isTrue(xml.attribute("states", "")),
        xml.attribute("subject"),
        Values.isTrue(xml.attribute("oldest-first", "")) ? Order.OLDEST_FIRST : Order.NEWEST_FIRST,
        Math.clamp(SnapshotCodec.number(xml, "limit"), 1, Integer.MAX_VALUE));
  }
}
