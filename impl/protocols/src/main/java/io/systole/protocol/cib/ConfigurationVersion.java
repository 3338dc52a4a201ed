package io.systole.protocol.cib;

import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import java.util.Comparator;

/**
 * The term and version of a configuration. Within a term, a greater version contains all changes of
 * each lower version.
 *
 * @param term the epoch in which the configuration was last changed or adopted by all replicas
 * @param version the CIB's version with num_updates 0, since the status is not counted
 */
public record ConfigurationVersion(Epoch term, CibVersion version)
    implements Comparable<ConfigurationVersion> {

  private static final Comparator<ConfigurationVersion> ORDER =
      Comparator.comparing(ConfigurationVersion::term).thenComparing(ConfigurationVersion::version);

  public ConfigurationVersion {
    version = version.ofConfiguration();
  }

  @Override
  public int compareTo(ConfigurationVersion other) {
    return ORDER.compare(this, other);
  }

  public boolean covers(ConfigurationVersion other) {
    return compareTo(other) >= 0;
  }
}
