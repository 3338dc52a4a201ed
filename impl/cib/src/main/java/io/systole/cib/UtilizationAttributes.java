package io.systole.cib;

/**
 * Maps the names of transient utilization attributes. The attribute managers use a prefix, as in
 * {@code #utilization-cores}; the CIB stores {@code cores} in a {@code <utilization>} set.
 */
public final class UtilizationAttributes {

  private static final String PREFIX = "#utilization-";

  private UtilizationAttributes() {}

  /** The attribute that holds a utilization such as {@code cores}. */
  public static String attribute(String utilization) {
    return PREFIX + utilization;
  }

  /** The tag of the set in which the CIB stores an attribute. */
  public static String set(String attribute) {
    return attribute.startsWith(PREFIX) ? "utilization" : "instance_attributes";
  }

  /** The name that the CIB stores for an attribute: without the utilization prefix. */
  public static String nameInSet(String attribute) {
    return attribute.startsWith(PREFIX) ? attribute.substring(PREFIX.length()) : attribute;
  }

  /** The id to give a new set in the status that will store this attribute of a node. */
  public static String setId(String nodeId, String attribute) {
    return "status-" + nodeId + (attribute.startsWith(PREFIX) ? "-utilization" : "");
  }

  /** The attribute name for an {@code <nvpair>} called {@code name} in a set with this tag. */
  public static String inSet(String set, String name) {
    return set.equals("utilization") ? attribute(name) : name;
  }
}
