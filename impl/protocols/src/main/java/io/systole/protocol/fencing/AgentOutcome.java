package io.systole.protocol.fencing;

/** The outcome of one run of an agent. */
public enum AgentOutcome {
  /** The agent reported success. */
  SUCCEEDED,
  /** The agent reported a failure, or could not be run. */
  FAILED,
  /** It was stopped when its time was over. The action may have been done. */
  TIMED_OUT
}
