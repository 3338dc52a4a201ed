package io.systole.protocol.cib;

import io.systole.cib.CibVersion;
import io.systole.kernel.Epoch;
import io.systole.xml.Digest;
import java.util.Comparator;

/**
 * Describes a replica's CIB, so that a round can choose the best CIB without sending them all.
 *
 * @param term the last term in which the replica took part
 * @param live whether the CIB has a status section; one that was just read from disk has none
 */
public record CibSummary(Epoch term, CibVersion version, boolean live, Digest digest) {

  /** Sorts the best CIB last. Summaries that compare equal have the same configuration. */
  static final Comparator<CibSummary> BY_WORTH =
      Comparator.comparing(CibSummary::term)
          .thenComparing(CibSummary::version)
          .thenComparing(CibSummary::live);
}
