package io.systole.protocol.cib;

import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import io.systole.xml.Digest;
import java.util.Comparator;

/**
 * The summary of a replica's CIB.
 *
 * @param term the epoch in which the CIB was last changed or adopted by all replicas
 * @param live whether the CIB includes the status section, which is missing after a start
 */
public record CibSummary(Epoch term, CibVersion version, boolean live, Digest digest) {

  /** Sorts the best CIB last. Summaries that compare equal have the same configuration. */
  static final Comparator<CibSummary> BY_WORTH =
      Comparator.comparing(CibSummary::term)
          .thenComparing(CibSummary::version)
          .thenComparing(CibSummary::live);
}
