package io.systole.protocol.transition;

/** The status of an action. An action without a status waits for its inputs. */
public enum ActionStatus {
  /** The action has begun and not ended. */
  STARTED,
  /** The action has ended as expected, so the actions that depend on it may begin. */
  CONFIRMED,
  /** The action has ended with an unexpected result, or not in time. */
  FAILED
}
