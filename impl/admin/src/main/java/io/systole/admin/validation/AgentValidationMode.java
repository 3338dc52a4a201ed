package io.systole.admin.validation;

/** Whether agents validate new resource parameters before a change, and what a rejection does. */
public enum AgentValidationMode {
  /** No agent runs. */
  NONE,
  /** The user gets a warning if an agent rejects the new parameters, but the change is made. */
  WARNS,
  /** The action fails if an agent rejects values that a running resource would get. */
  REFUSES;

  public static AgentValidationMode unless(boolean forced) {
    return forced ? WARNS : REFUSES;
  }

  /** The mode for a change that combines two actions. {@code WARNS} wins over the others. */
  public AgentValidationMode and(AgentValidationMode other) {
    return this == NONE || other == WARNS ? other : this;
  }
}
