package io.systole.cib.lineage;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import io.systole.xml.Digest;
import java.util.Comparator;

/**
 * Identifies a configuration by its term and its version. A later position includes all
 * acknowledged changes of an earlier position, unless two partitions have diverged.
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
   * Whether the configuration at this position contains all changes of {@code other}. Spec: {@code
   * HistoriesNode!Includes}.
   */
  boolean includes(LinePosition other) {
    return ORDER.compare(this, other) >= 0
        || (version.equals(other.version) && digest.equals(other.digest));
  }

  LinePosition orLater(LinePosition other) {
    return ORDER.compare(this, other) >= 0 ? this : other;
  }
}
