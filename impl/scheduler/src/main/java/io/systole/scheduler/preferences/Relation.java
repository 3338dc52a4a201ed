package io.systole.scheduler.preferences;

/** How an ordering passes a change between its actions {@code first} and {@code then}. */
public enum Relation {
  /** Only a sequence: neither action becomes necessary or impossible. */
  ORDERED(0),
  /** Applies only if {@code first} cannot be part of a live migration. */
  IF_FIRST_UNMIGRATABLE(1),
  /** If {@code then} must run, so must {@code first}. */
  THEN_IMPLIES_FIRST(2),
  /** If {@code first} must run, so must {@code then}. */
  FIRST_IMPLIES_THEN(3),
  /** If {@code then} must run for a promoted instance, so must {@code first}. */
  PROMOTED_THEN_IMPLIES_FIRST(4),
  /** {@code first} can run only if {@code then} can run and be part of a live migration. */
  UNMIGRATABLE_THEN_BLOCKS(5),
  /** {@code then} can run only if {@code first} can. */
  UNRUNNABLE_FIRST_BLOCKS(6),
  /** If {@code first} cannot run, {@code then} is a real action instead of a pseudo-action. */
  FIRST_ELSE_THEN(7),
  /** If {@code first} must run, {@code then} is shown in the graph. */
  FIRST_IMPLIES_THEN_GRAPHED(8),
  /** If {@code then} must run, {@code first} is shown in the graph. */
  THEN_IMPLIES_FIRST_GRAPHED(9),
  /** {@code first} starts a bundle's container, and {@code then} probes its connection. */
  NESTED_REMOTE_PROBE(10),
  /** If {@code first} must run, so must {@code then} on the same node. */
  FIRST_IMPLIES_SAME_NODE_THEN(11),
  /** {@code first} is the stop in the middle of a restart that ends with {@code then}. */
  INTERMEDIATE_STOP(12),
  /** Applies only if both actions are on the same node. */
  IF_ON_SAME_NODE(13),
  /** Applies only if both actions have the same node or migration target. */
  IF_ON_SAME_NODE_OR_TARGET(14),
  /** Applies only if {@code first} must run on the node of {@code then}. */
  IF_REQUIRED_ON_SAME_NODE(15),
  /** Applies also between a guest and its host. */
  GUEST_ALLOWED(16),
  /** If {@code then} must run, {@code first} is dropped. */
  THEN_CANCELS_FIRST(17),
  /** {@code then} needs a minimum number of runnable actions like {@code first}. */
  MIN_RUNNABLE(18),
  /** The actions run one at a time, in any order. */
  SERIALIZE(19),
  /** The constraint has no inverse ordering for stops and demotions. */
  ASYMMETRIC(20),
  /** Makes {@code then} wait for {@code first} unconditionally. Both are in the graph. */
  AWAITED(21);

  private final int bit;

  Relation(int position) {
    this.bit = 1 << position;
  }

  public int bit() {
    return bit;
  }
}
