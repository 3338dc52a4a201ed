package io.systole.simulation;

/** The promises of ARCHITECTURE.md, with their numbers there. */
public enum Promise {
  /** 1: a resource that may run once never runs on two nodes, and no clone exceeds a limit. */
  RUNS_ONCE,
  /** 1: the scheduler's plans keep that by themselves, so the ledger refuses none of them. */
  NO_ORDER_IS_REFUSED,
  /** 2: a node that may still hold resources is not treated as safe without confirmed fencing. */
  FENCED_BEFORE_RECOVERY,
  /** 3: a configuration change that was acknowledged is not lost. */
  ACKNOWLEDGED_STAYS,
  /** 3: and is the same on every node. */
  REPLICAS_AGREE,
  /** 4: a coordinator that has been replaced decides nothing. */
  NO_STALE_COORDINATOR,
  /** 5: a finished fencing operation stays finished, and every client receives the same result. */
  FENCING_STAYS_FINISHED,
  /** 6: no input crashes a daemon. */
  NOTHING_CRASHES,
  /** 7: whatever stays wrong on one node, the others recover within a stated time. */
  OTHERS_RECOVER,
  /** 8: routine work costs no fencing, and no restart that nobody asked for. */
  ROUTINE_IS_FREE,
  /** A part that may run resources takes changes, and waiting for that fails no operation. */
  SURVIVORS_CARRY_ON,
  /** A resource that requires unfencing starts only on a node that has its storage. */
  UNFENCED_BEFORE_START,
  /** Recovery on evidence expels only nodes that have lost their power, if no device lies. */
  NO_HEALTHY_NODE_IS_DROPPED,
  /** The simulator's own duty: a fault that stays has an effect. */
  FAULTS_TAKE_EFFECT,
  /** The assumption of the specifications: a shell passes on events and effects, and adds none. */
  SHELLS_ARE_FAITHFUL,

  /** Once faults have stopped, the cluster comes to rest with all of its resources running. */
  CONVERGES
}
