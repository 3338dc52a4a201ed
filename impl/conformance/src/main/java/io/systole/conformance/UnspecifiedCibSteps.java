package io.systole.conformance;

import io.systole.cib.lineage.Lineage;
import io.systole.kernel.Trace;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.cib.Keepers;
import java.util.stream.Stream;

/**
 * Recognizes the steps of a CIB replica that {@code spec/cib} does not cover. These steps choose
 * among diverged CIBs, or begin a term without quorum. {@code spec/leadership} covers them.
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
