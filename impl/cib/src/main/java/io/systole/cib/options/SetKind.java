package io.systole.cib.options;

/** The kinds of sets of name and value pairs. */
public enum SetKind {
  CLUSTER_OPTIONS("cluster_property_set"),
  /** Options of a resource or operation, which the cluster reads. */
  OPTIONS("meta_attributes"),
  /** Parameters of a resource or operation, which its agent reads, or attributes of a node. */
  PARAMETERS("instance_attributes"),
  /** The capacity of a node, or the amount that a resource requires. */
  UTILIZATION("utilization");

  private final String tag;

  SetKind(String tag) {
    this.tag = tag;
  }

  public String tag() {
    return tag;
  }
}
