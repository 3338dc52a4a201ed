package io.systole.cib;

/**
 * The transient attributes that are a node's utilization. The attribute managers know them by a
 * prefix; the CIB has them without it, in a {@code <utilization>} set.
 */
public final class UtilizationAttributes {

  private static final String PREFIX = "#utilization-";

  private UtilizationAttributes() {}

  /** The attribute that holds a utilization such as {@code cores}. */
  public static String attribute(String utilization) {
    return PREFIX + utilization;
  }

  /** The name of the set in which the CIB has an attribute. */
  public static String set(String attribute) {
    return attribute.startsWith(PREFIX) ? "utilization" : "instance_attributes";
  }

  /** The name of an attribute within its set. */
  public static String nameInSet(String attribute) {
    return attribute.startsWith(PREFIX) ? attribute.substring(PREFIX.length()) : attribute;
  }

  /** The id of the set that is made for an attribute. */
  public static String setId(String nodeId, String attribute) {
    return "status-" + nodeId + (attribute.startsWith(PREFIX) ? "-utilization" : "");
  }

  /** The attribute that a pair in a set of this name stands for. */
  public static String inSet(String set, String name) {
    return set.equals("utilization") ? attribute(name) : name;
  }
}
