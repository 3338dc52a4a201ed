package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;

/**
 * Writes constraints for a {@link CibBuilder}. Further attributes are given as {@code name=value}.
 */
public final class Constraints {

  private Constraints() {}

  /** A location that is preferred to all others. */
  public static String at(String resource, String node) {
    return at(resource, node, "INFINITY");
  }

  public static String at(String resource, String node, String score, String... more) {
    return lenientFormat(
        "<rsc_location id='%s-at-%s' rsc='%s' node='%s' score='%s'%s/>",
        resource, node, resource, node, score, Pairs.attributes(more));
  }

  public static String ban(String resource, String node) {
    return at(resource, node, "-INFINITY");
  }

  /** A mandatory colocation. */
  public static String with(String dependent, String primary) {
    return with(dependent, primary, "INFINITY");
  }

  public static String with(String dependent, String primary, String score, String... more) {
    return lenientFormat(
        "<rsc_colocation id='%s-with-%s' rsc='%s' with-rsc='%s' score='%s'%s/>",
        dependent, primary, dependent, primary, score, Pairs.attributes(more));
  }

  public static String order(String first, String then, String... more) {
    return lenientFormat(
        "<rsc_order id='%s-then-%s' first='%s' then='%s'%s/>",
        first, then, first, then, Pairs.attributes(more));
  }
}
