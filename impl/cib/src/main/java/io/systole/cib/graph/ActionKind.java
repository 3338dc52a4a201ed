package io.systole.cib.graph;

/** The kinds of action in a graph, by the component that runs them. */
public enum ActionKind {
  /** {@code <pseudo_event>}: a step that only orders others, complete as soon as it is reached. */
  PSEUDO,
  /** {@code <rsc_op>}: the executor of a node. */
  RESOURCE,
  /** {@code <crm_event>}: the cluster itself: fencing, shutdown of a node, clean-up. */
  CLUSTER
}
