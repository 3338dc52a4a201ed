package io.systole.cib;

import java.util.Optional;

/**
 * The node attributes that decide which instance of a clone is promoted.
 *
 * <p>An agent sets the <i>score</i>, which is usually lost when the node's daemons stop. The DC
 * sets the <i>hold</i> if a probe finds a promoted instance without a score. The hold stands in for
 * the score until somebody sets or deletes the score.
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

  /** The resource, if the attribute is a score. */
  public static Optional<String> ofScore(String attribute) {
    return after(SCORE, attribute);
  }

  /** The resource, if the attribute is a hold. */
  public static Optional<String> ofHold(String attribute) {
    return after(HOLD, attribute);
  }

  private static Optional<String> after(String prefix, String attribute) {
    return attribute.startsWith(prefix)
        ? Optional.of(attribute.substring(prefix.length()))
        : Optional.empty();
  }
}
