package io.systole.agents;

/** The answer of a fence agent to the action {@code status}. */
public enum PowerStatus {
  ON,
  OFF,
  /** The agent has ended with the exit code for "off", but has not printed that answer. */
  UNCONFIRMED,
  FAILED;

  /** The agents' library prints this line with each real answer "off". */
  public static final String OFF_LINE = "Status: OFF";

  /** Also the library's code for wrong arguments, and a shell's for a syntax error. */
  private static final int OFF_CODE = 2;

  /** Reads a result. Silence proves nothing, since the parameter {@code quiet} hides errors. */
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
