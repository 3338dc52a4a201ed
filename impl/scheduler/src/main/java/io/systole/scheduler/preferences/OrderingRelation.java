package io.systole.scheduler.preferences;

/** How the two actions of an ordering, {@code first} and {@code then}, affect each other. */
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
  /** If {@code then} is unrunnable or not part of a live migration, {@code first} is unrunnable. */
  UNMIGRATABLE_THEN_BLOCKS(5),
  /** If {@code first} is unrunnable, {@code then} becomes unrunnable too. */
  UNRUNNABLE_FIRST_BLOCKS(6),
  /** Links a migration to a start. If the migration is unrunnable, the start runs instead. */
  FIRST_ELSE_THEN(7),
  /** If {@code first} is required, even an optional {@code then} is put into the graph. */
  FIRST_IMPLIES_THEN_GRAPHED(8),
  /** If {@code then} is required, {@code first} is in the graph even if it is optional. */
  THEN_IMPLIES_FIRST_GRAPHED(9),
  /** Links a container's start to its connection's probe, which needs a running container. */
  NESTED_REMOTE_PROBE(10),
  /** If {@code first} is required, {@code then} becomes required too, but only on the same node. */
  FIRST_IMPLIES_SAME_NODE_THEN(11),
  /** {@code first} and {@code then} are the stop and the start of a restart. */
  INTERMEDIATE_STOP(12),
  /** The ordering applies only if both actions are on the same node. */
  IF_ON_SAME_NODE(13),
  /** Applies only if both actions are on the same node. For a migration, its target counts. */
  IF_ON_SAME_NODE_OR_TARGET(14),
  /** The ordering applies only if both actions are on the same node, and the first is required. */
  IF_REQUIRED_ON_SAME_NODE(15),
  /** Applies even if {@code first} runs in a guest and {@code then} acts on the guest's VM. */
  GUEST_ALLOWED(16),
  /** If {@code then} must run, {@code first} is dropped. */
  THEN_CANCELS_FIRST(17),
  /** {@code then} needs a minimum number of runnable inputs, and {@code first} is one candidate. */
  MIN_RUNNABLE(18),
  /** The actions run one at a time, in any order. */
  SERIALIZE(19),
  /** The constraint has no inverse ordering for stops and demotions. */
  ASYMMETRIC(20),
  /** An unconditional wait. Use it only between actions that are already in the graph. */
  AWAITED(21);

  private final int bit;

  OrderingRelation(int position) {
    this.bit = 1 << position;
  }

  public int bit() {
    return bit;
  }
}
