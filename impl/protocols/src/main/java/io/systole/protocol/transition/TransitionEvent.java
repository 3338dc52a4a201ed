package io.systole.protocol.transition;

import io.systole.cib.graph.TransitionGraph;

/** The inputs of a transition. */
public sealed interface TransitionEvent {

  /** Start the scheduler's graph. No other transition may be under way. */
  record TransitionStarted(TransitionGraph graph) implements TransitionEvent {}

  /** An action has ended. It has {@code succeeded} if it had the expected result. */
  record ActionEnded(long transition, int action, boolean succeeded) implements TransitionEvent {}

  record ActionOverdue(long transition, int action) implements TransitionEvent {}

  /** Abort the transition, because it is no longer wanted. */
  record TransitionAborted(String reason) implements TransitionEvent {}

  /** Forget the transition at once, without waiting for its running actions. */
  record TransitionDropped() implements TransitionEvent {}
}
