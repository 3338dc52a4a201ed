package io.systole.node.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * One page of a node's answer to a {@link SnapshotQuery}.
 *
 * @param damaged the unreadable snapshot files in the queried time range
 * @param restMillis the time of the first snapshot on the next page; empty on the last page
 */
public record SnapshotPage(
    ImmutableList<Entry> entries, ImmutableList<SnapshotName> damaged, Optional<Long> restMillis) {

  /** A snapshot's file name, and its summary as shortened for a list. */
  public record Entry(SnapshotName name, Snapshot.Summary summary) {

    Element toXml() {
      return SnapshotCodec.write(summary).with("file", name.file());
    }
  }

  public static SnapshotPage of(Element xml) {
    return new SnapshotPage(
        xml.children("summary").stream()
            .flatMap(
                one -> name(one).map(name -> new Entry(name, SnapshotCodec.read(one))).stream())
            .collect(toImmutableList()),
        xml.children("damaged").stream()
            .flatMap(one -> name(one).stream())
            .collect(toImmutableList()),
        Values.strictNumber(xml.attribute("rest-millis", "")));
  }

  Element toXml() {
    Element.Builder xml =
        Element.builder(SnapshotQuery.TAG)
            .attribute("rest-millis", restMillis.map(String::valueOf));
    entries.forEach(entry -> xml.child(entry.toXml()));
    damaged.forEach(name -> xml.child(Element.of("damaged", "file", name.file())));
    return xml.build();
  }

  private static Optional<SnapshotName> name(Element xml) {
    return SnapshotName.parse(xml.attribute("file", ""));
  }
}
