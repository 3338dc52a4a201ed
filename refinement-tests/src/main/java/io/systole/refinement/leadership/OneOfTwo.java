package io.systole.refinement.leadership;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import io.systole.protocol.leadership.Part;
import java.util.Optional;

/** The rule of the code for one quorate node of two, with default options. */
record OneOfTwo(NodeName self, boolean hasOwnVote, boolean inStep, boolean fenced) {

  /**
   * Whether it may begin a term.
   *
   * @param ledAlone whether it has begun its last term alone
   */
  boolean mayLead(boolean ledAlone) {
    Survivors alone = new Survivors(ImmutableSortedSet.of(self), Basis.FENCING);
    return Part.of(
            alone.nodes(),
            Optional.of(alone).filter(_ -> ledAlone),
            fact ->
                switch (fact) {
                  case RUNS_RESOURCES -> true;
                  case HALF_OF_THE_VOTES -> hasOwnVote;
                  case IN_STEP -> inStep;
                  case ALL_DOWN, FENCED -> fenced;
                  case MINORITY, LOWERED_QUORUM, CONFIRMED, NEEDS_NO_FENCING -> false;
                })
        .basis()
        .isPresent();
  }
}
