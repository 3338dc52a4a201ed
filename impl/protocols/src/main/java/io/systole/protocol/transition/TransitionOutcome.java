package io.systole.protocol.transition;

/** How a transition ended. */
public enum TransitionOutcome {
  /** All actions are confirmed. */
  COMPLETE,
  /** The transition was aborted, and its running actions have ended. */
  ABORTED,
  /** An action has failed, and the other running actions have ended. */
  FAILED,
  /** No action is under way, and none of the remaining actions can begin. */
  STUCK
}
