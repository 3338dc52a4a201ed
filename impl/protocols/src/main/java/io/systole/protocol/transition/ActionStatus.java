package io.systole.protocol.transition;

/** The status of an action. An action without a status waits for its inputs. */
public enum ActionStatus {
  /** Begun; its end is awaited. */
  STARTED,
  /** Ended as wanted, so that what depends on it may begin. */
  CONFIRMED,
  /** Ended otherwise, or not in time. */
  FAILED
}
