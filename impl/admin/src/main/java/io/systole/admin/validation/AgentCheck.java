package io.systole.admin.validation;

/** Whether an action has agents check its new values, and what their rejection means. */
public enum AgentCheck {
  /** No agent runs. */
  NONE,
  /** Each rejection is a warning. */
  WARNS,
  /** A rejection refuses the action if a running resource would get the values. */
  REFUSES;

  public static AgentCheck unless(boolean forced) {
    return forced ? WARNS : REFUSES;
  }

  /** The check for two actions in one change. If either is forced, the whole change is. */
  public AgentCheck and(AgentCheck other) {
    return this == NONE || other == WARNS ? other : this;
  }
}
