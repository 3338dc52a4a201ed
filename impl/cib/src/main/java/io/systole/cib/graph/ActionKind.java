package io.systole.cib.graph;

/** The kinds of action in a graph, by the component that runs them. */
public enum ActionKind {
  /** {@code <pseudo_event>}: a step that only orders others, complete as soon as it is reached. */
  PSEUDO,
  /** {@code <rsc_op>}: an operation of a resource, which the executor of a node runs. */
  RESOURCE,
  /** {@code <crm_event>}: a fencing, a node's shutdown or a clean-up, done by the cluster. */
  CLUSTER
}
