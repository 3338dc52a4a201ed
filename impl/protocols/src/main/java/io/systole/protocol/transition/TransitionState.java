package io.systole.protocol.transition;

import java.util.Optional;

/**
 * The DC's progress in carrying out the scheduler's plan.
 *
 * @param number the number of the last transition that was begun; 0 before the first
 */
public record TransitionState(long number, Optional<TransitionRun> run) {

  public static final TransitionState INITIAL = new TransitionState(0, Optional.empty());

  TransitionState running(TransitionRun newRun) {
    return new TransitionState(number, Optional.of(newRun));
  }

  TransitionState idle() {
    return new TransitionState(number, Optional.empty());
  }
}
