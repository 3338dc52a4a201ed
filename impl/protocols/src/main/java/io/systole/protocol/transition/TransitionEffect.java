package io.systole.protocol.transition;

import io.systole.cib.graph.GraphAction;
import java.time.Duration;

/** The outputs of the machine that carries out a transition. */
public sealed interface TransitionEffect {

  /** Perform an action. Unless it ends at once, {@link TransitionEvent.ActionEnded} follows. */
  record PerformAction(long transition, GraphAction action) implements TransitionEffect {}

  record StartActionTimer(long transition, int action, Duration after)
      implements TransitionEffect {}

  record CancelActionTimer(long transition, int action) implements TransitionEffect {}

  record EndTransition(long transition, TransitionOutcome outcome, String reason)
      implements TransitionEffect {}
}
