package io.systole.protocol.transition;

import io.systole.cib.graph.GraphAction;
import java.time.Duration;

/** The commands of a transition to its shell. */
public sealed interface TransitionEffect {

  /**
   * Have this done; unless it ends at once, its end comes as {@link TransitionEvent.ActionEnded}.
   */
  record PerformAction(long transition, GraphAction action) implements TransitionEffect {}

  record StartActionTimer(long transition, int action, Duration after)
      implements TransitionEffect {}

  record CancelActionTimer(long transition, int action) implements TransitionEffect {}

  /** The transition is over. */
  record EndTransition(long transition, TransitionOutcome outcome, String reason)
      implements TransitionEffect {}
}
