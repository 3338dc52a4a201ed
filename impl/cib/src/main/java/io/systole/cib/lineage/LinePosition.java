package io.systole.cib.lineage;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import io.systole.xml.Digest;
import java.util.Comparator;

/**
 * A point in the history of a configuration: a term, and a version within that term. Unless two
 * partitions have diverged, a later point includes all acknowledged changes of an earlier one.
 */
public record LinePosition(Epoch term, CibVersion version, Digest digest) {

  private static final Comparator<LinePosition> ORDER =
      Comparator.comparing(LinePosition::term).thenComparing(LinePosition::version);

  public LinePosition {
    version = version.ofConfiguration();
  }

  public static LinePosition of(Epoch term, Cib cib) {
    return new LinePosition(term, cib.version(), cib.configurationDigest());
  }

  /**
   * Whether this position has all changes of {@code other}. True if this position is not earlier,
   * or if both have the same configuration. Spec: {@code HistoriesNode!Includes}.
   */
  boolean includes(LinePosition other) {
    return ORDER.compare(this, other) >= 0
        || (version.equals(other.version) && digest.equals(other.digest));
  }

  LinePosition orLater(LinePosition other) {
    return ORDER.compare(this, other) >= 0 ? this : other;
  }
}
