package io.systole.protocol.fencing;

/** The outcome of one run of an agent. */
public enum AgentOutcome {
  SUCCEEDED,
  /** The agent reported a failure, or could not be run. */
  FAILED,
  /** The agent was killed at its timeout. The action may still have taken effect. */
  TIMED_OUT
}
