package io.systole.node.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * The answer of one node to a {@link SnapshotQuery}, or its first part.
 *
 * @param damaged the files of the asked times that cannot be read
 * @param restMillis the time at which the next part begins, if there is one
 */
public record SnapshotPage(
    ImmutableList<Entry> entries, ImmutableList<SnapshotName> damaged, Optional<Long> restMillis) {

  /** A file with its shortened summary. */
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
