package io.systole.protocol.transition;

import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;
import java.util.function.Predicate;

/** The invariants of a transition. */
public final class TransitionInvariants {

  public static final Invariants<TransitionState> ALL =
      Invariants.of(
          invariant("BegunAfterInputs", ofRun(run -> run.status().allBegunAfterInputs())),
          invariant("BatchLimitHolds", ofRun(TransitionInvariants::batchLimitHolds)),
          invariant("OnlyActionsOfGraph", ofRun(run -> run.status().allAreOfTheGraph())),
          invariant("RunMeansUnderWay", ofRun(run -> !run.status().started().isEmpty())),
          invariant(
              "FailureEndsIt", ofRun(run -> !run.status().anyFailed() || run.end().isPresent())));

  private TransitionInvariants() {}

  private static Predicate<TransitionState> ofRun(Predicate<TransitionRun> condition) {
    return state -> state.run().stream().allMatch(condition);
  }

  private static boolean batchLimitHolds(TransitionRun run) {
    int limit = run.graph().batchLimit();
    return limit == 0 || run.status().started().size() <= limit;
  }
}
