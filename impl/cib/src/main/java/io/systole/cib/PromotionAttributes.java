package io.systole.cib;

import java.util.Optional;

/**
 * Names the two node attributes that decide which instance of a clone is promoted.
 *
 * <p>An agent sets the promotion score, {@code master-RSC}. The score is usually lost when the
 * node's daemons stop. If a probe later finds the instance still promoted, the DC sets {@code
 * #hold-RSC}. That attribute replaces the lost score until the score is set or deleted.
 */
public final class PromotionAttributes {

  private static final String SCORE = "master-";
  private static final String HOLD = "#hold-";

  private PromotionAttributes() {}

  public static String score(String resource) {
    return SCORE + resource;
  }

  public static String hold(String resource) {
    return HOLD + resource;
  }

  /** The RSC of an attribute named {@code master-RSC}; empty for any other name. */
  public static Optional<String> ofScore(String attribute) {
    return after(SCORE, attribute);
  }

  /** The RSC of an attribute named {@code #hold-RSC}; empty for any other name. */
  public static Optional<String> ofHold(String attribute) {
    return after(HOLD, attribute);
  }

  private static Optional<String> after(String prefix, String attribute) {
    return attribute.startsWith(prefix)
        ? Optional.of(attribute.substring(prefix.length()))
        : Optional.empty();
  }
}
