package io.systole.cib.graph;

/** The kinds of action in a graph, by the component that runs them. */
public enum ActionKind {
  /** {@code <pseudo_event>}: an action that only serves to order others, and ends at once. */
  PSEUDO,
  /** {@code <rsc_op>}: an operation of a resource, which the executor of a node runs. */
  RESOURCE,
  /** {@code <crm_event>}: a fencing, a node's shutdown or a clean-up, done by the cluster. */
  CLUSTER
}
