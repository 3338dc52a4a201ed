package io.systole.conformance;

import io.systole.cib.lineage.Lineage;
import io.systole.kernel.Trace;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.cib.Keepers;
import java.util.stream.Stream;

/**
 * Recognises the steps of a replica that {@code spec/leadership} covers instead of {@code
 * spec/cib}: choosing among CIBs that have diverged, and beginning a term without quorum.
 */
final class UnspecifiedCibSteps {

  private UnspecifiedCibSteps() {}

  static boolean has(Trace.TracedStep step) {
    return Stream.of(step.pre(), step.post())
        .map(CibState.class::cast)
        .anyMatch(UnspecifiedCibSteps::isInSuchARound);
  }

  private static boolean isInSuchARound(CibState state) {
    if (!(state.mode() instanceof CibState.Mode.Collecting round)) {
      return false;
    }
    boolean withoutQuorum =
        state.keepers().flatMap(Keepers::basis).isPresent()
            && state.view().filter(View::quorate).isEmpty();
    return withoutQuorum
        || round.summaries().values().stream()
            .flatMap(summary -> summary.lineage().stream())
            .anyMatch(Lineage::hasBranched);
  }
}
