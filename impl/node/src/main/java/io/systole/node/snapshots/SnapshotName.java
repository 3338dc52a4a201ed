package io.systole.node.snapshots;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a snapshot file: {@code SERIES-NUMBER-MILLIS-BYTES.v1.gz}. With these names, old
 * snapshots can be pruned without opening a file. A new file format needs a new suffix.
 *
 * @param number a counter that rises with each file of a node, whatever the node's clock does
 * @param millis the snapshot's time, since 1970
 * @param bytes the size of the complete file
 */
public record SnapshotName(SnapshotKind series, long number, long millis, int bytes) {

  private static final String SUFFIX = ".v1.gz";
  private static final Pattern FORM =
      Pattern.compile("([a-z-]+)-(\\d{1,18})-(\\d{1,18})-(\\d{1,9})" + Pattern.quote(SUFFIX));

  /** Parses a file name; empty if it does not name a snapshot of this format. */
  public static Optional<SnapshotName> parse(String file) {
    Matcher parts = FORM.matcher(file);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return SnapshotKind.of(parts.group(1))
        .map(series ->
            new SnapshotName(
                series,
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                Integer.parseInt(parts.group(4))))
        .filter(name -> name.file().equals(file));
  }

  public String file() {
    return label() + "-" + millis + "-" + bytes + SUFFIX;
  }

  /** The short name for display, such as {@code pe-warn-17}. */
  public String label() {
    return series.word() + "-" + number;
  }

  public Instant time() {
    return Instant.ofEpochMilli(millis);
  }
}
