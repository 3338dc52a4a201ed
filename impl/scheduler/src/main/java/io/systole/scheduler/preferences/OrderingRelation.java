package io.systole.scheduler.preferences;

/** How an ordering passes a change between its actions {@code first} and {@code then}. */
public enum OrderingRelation {
  /** Only orders the two actions. Neither becomes required or unrunnable. */
  ORDERED(0),
  /** The ordering applies only if {@code first} is not part of a live migration. */
  IF_FIRST_UNMIGRATABLE(1),
  /** If {@code then} is required, {@code first} becomes required too. */
  THEN_IMPLIES_FIRST(2),
  /** If {@code first} is required, {@code then} becomes required too. */
  FIRST_IMPLIES_THEN(3),
  /** If {@code then} is required and its resource is promoted, {@code first} is required. */
  PROMOTED_THEN_IMPLIES_FIRST(4),
  /** {@code first} is runnable only if {@code then} is runnable as part of a live migration. */
  UNMIGRATABLE_THEN_BLOCKS(5),
  /** If {@code first} is unrunnable, {@code then} becomes unrunnable too. */
  UNRUNNABLE_FIRST_BLOCKS(6),
  /** If {@code first} cannot run, {@code then} is a real action instead of a pseudo-action. */
  FIRST_ELSE_THEN(7),
  /** If {@code first} is required, {@code then} is in the graph even if it is optional. */
  FIRST_IMPLIES_THEN_GRAPHED(8),
  /** If {@code then} is required, {@code first} is in the graph even if it is optional. */
  THEN_IMPLIES_FIRST_GRAPHED(9),
  /** The probe of a bundle's connection is unrunnable if the inactive container cannot start. */
  NESTED_REMOTE_PROBE(10),
  /** Like {@code FIRST_IMPLIES_THEN}, but only for actions on the node of {@code first}. */
  FIRST_IMPLIES_SAME_NODE_THEN(11),
  /** {@code first} and {@code then} are the stop and the start of a restart. */
  INTERMEDIATE_STOP(12),
  /** The ordering applies only if both actions are on the same node. */
  IF_ON_SAME_NODE(13),
  /** The ordering applies only on the same node. A migration counts on its target node. */
  IF_ON_SAME_NODE_OR_TARGET(14),
  /** The ordering applies only if {@code first} is required on the node of {@code then}. */
  IF_REQUIRED_ON_SAME_NODE(15),
  /** Allows an action of a guest's machine to wait for an action inside that guest. */
  GUEST_ALLOWED(16),
  /** If {@code then} must run, {@code first} is dropped. */
  THEN_CANCELS_FIRST(17),
  /** {@code first} counts towards the number of runnable actions that {@code then} needs. */
  MIN_RUNNABLE(18),
  /** The actions run one at a time, in any order. */
  SERIALIZE(19),
  /** The constraint has no inverse ordering for stops and demotions. */
  ASYMMETRIC(20),
  /** Makes {@code then} wait for {@code first} unconditionally. Both are in the graph. */
  AWAITED(21);

  private final int bit;

  OrderingRelation(int position) {
    this.bit = 1 << position;
  }

  public int bit() {
    return bit;
  }
}
