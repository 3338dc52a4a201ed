package io.systole.agents;

/** The answer of a fence agent to the action {@code status}. */
public enum PowerStatus {
  ON,
  OFF,
  /** The agent has exited with the code for "off", but has not printed "Status: OFF". */
  UNCONFIRMED,
  FAILED;

  /** The line that the fence-agents library prints whenever a target's power is off. */
  public static final String OFF_LINE = "Status: OFF";

  /** The exit code for "off". It is ambiguous: wrong arguments and syntax errors also give 2. */
  private static final int OFF_CODE = 2;

  /**
   * Interprets the result of the action {@code status}. The power counts as off only if the agent
   * has printed "Status: OFF", because a failing agent can return the same exit code. The lack of
   * an error message proves nothing either, since the agent's option {@code quiet} hides errors.
   */
  public static PowerStatus of(AgentResult result) {
    if (result.isOk()) {
      return ON;
    }
    if (result.status() != OperationStatus.DONE || result.exitCode() != OFF_CODE) {
      return FAILED;
    }
    return result.output().text().lines().map(String::strip).anyMatch(OFF_LINE::equals)
        ? OFF
        : UNCONFIRMED;
  }
}
