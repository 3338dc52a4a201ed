package io.systole.cib.rules;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/**
 * Why a rule holds or does not, with each of its conditions.
 *
 * @param condition the rule, or one of its conditions
 * @param reason a readable reason, such as {@code site is 'east', not 'west'}
 * @param parts the explanations of a rule's conditions, in order; empty for other conditions
 */
public record Explanation(
    Element condition, RuleStatus status, String reason, ImmutableList<Explanation> parts) {

  public boolean holds() {
    return status == RuleStatus.IN_EFFECT;
  }

  /** The explanation as nested elements of the form {@code <rule id="" holds="" reason="">}. */
  public Element toXml() {
    return Element.builder(condition.name())
        .attribute("id", condition.attribute("id"))
        .attribute("holds", Boolean.toString(holds()))
        .attribute("reason", reason)
        .children(parts.stream().map(Explanation::toXml).toList())
        .build();
  }

  /** One line per condition, with nested conditions indented below their rule. */
  public String toText() {
    StringBuilder text = new StringBuilder();
    write(0, text);
    return text.toString();
  }

  private void write(int depth, StringBuilder text) {
    text.repeat(' ', 2 * depth).append(holds() ? "yes  " : "no   ").append(condition.name());
    if (!condition.id().isEmpty()) {
      text.append(' ').append(condition.id());
    }
    text.append(": ").append(reason).append('\n');
    parts.forEach(part -> part.write(depth + 1, text));
  }
}
