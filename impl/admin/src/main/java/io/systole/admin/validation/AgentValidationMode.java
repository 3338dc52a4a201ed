package io.systole.admin.validation;

/** Whether an action has agents check its new values, and what their rejection means. */
public enum AgentValidationMode {
  /** No agent runs. */
  NONE,
  /** Each rejection is a warning. */
  WARNS,
  /** The action fails if an agent rejects values that a running resource would get. */
  REFUSES;

  public static AgentValidationMode unless(boolean forced) {
    return forced ? WARNS : REFUSES;
  }

  /** Combines the checks of two actions in one change. {@code WARNS} wins over the others. */
  public AgentValidationMode and(AgentValidationMode other) {
    return this == NONE || other == WARNS ? other : this;
  }
}
