package io.systole.cib.rules;

/**
 * Whether a rule or condition holds. For dates, the status also shows whether the period is still
 * to come or has passed.
 */
public enum RuleStatus {
  IN_EFFECT("is in effect"),
  NOT_YET("is not yet in effect"),
  EXPIRED("is no longer in effect"),
  UNSATISFIED("is not satisfied");

  private final String words;

  RuleStatus(String words) {
    this.words = words;
  }

  /** Describes the status in a message about a rule. */
  public String words() {
    return words;
  }
}
