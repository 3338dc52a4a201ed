package io.systole.cib;

/**
 * Converts between the two names of a transient utilization attribute. The attribute managers call
 * it {@code #utilization-cores}; the CIB stores it as {@code cores} in a {@code <utilization>} set.
 */
public final class UtilizationAttributes {

  private static final String PREFIX = "#utilization-";

  private UtilizationAttributes() {}

  /** Adds the prefix: {@code cores} becomes {@code #utilization-cores}. */
  public static String attribute(String utilization) {
    return PREFIX + utilization;
  }

  /** The tag of the CIB element that stores the transient attribute with this name. */
  public static String set(String attribute) {
    return attribute.startsWith(PREFIX) ? "utilization" : "instance_attributes";
  }

  /** Removes the prefix, if any: {@code #utilization-cores} becomes {@code cores}. */
  public static String nameInSet(String attribute) {
    return attribute.startsWith(PREFIX) ? attribute.substring(PREFIX.length()) : attribute;
  }

  /** The id for a new attribute set in a node's status, which will store the given attribute. */
  public static String setId(String nodeId, String attribute) {
    return "status-" + nodeId + (attribute.startsWith(PREFIX) ? "-utilization" : "");
  }

  /** Turns {@code cores} into {@code #utilization-cores} if {@code set} is "utilization". */
  public static String inSet(String set, String name) {
    return set.equals("utilization") ? attribute(name) : name;
  }
}
