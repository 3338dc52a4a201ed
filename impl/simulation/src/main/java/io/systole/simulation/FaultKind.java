package io.systole.simulation;

/** Things that go wrong, and one that goes right while they do. */
public enum FaultKind {
  /** A node loses its power, and has it back after a while. */
  NODE_CRASH,
  /** A node stands still and goes on as if nothing had been. */
  NODE_PAUSE,
  /** Nodes are parted. */
  PARTITION,
  /** One node does not receive the messages of another. */
  LINK_CUT,
  /** Messages from and to a node are delayed for a while. */
  CLOG,
  /** The messages that a node has just sent are lost. */
  MESSAGE_LOSS,
  /** A daemon is killed. */
  DAEMON_KILL,
  /** All daemons but the executor are killed, as when they share a process. */
  CORE_KILL,
  /** Messages between a node's daemons are delayed for a while. */
  SOCKETS_SLOW,
  /** An executor or a fencer receives no epochs for a while. */
  EPOCHS_MISSED,
  /** A disk takes seconds for each write. */
  DISK_SLOW,
  /** A disk reports syncs that it has not made. */
  DISK_LIES,
  /** A node's daemons are replaced by a build that applies edits differently, and later back. */
  OTHER_BUILD,
  /** A daemon stands still. */
  DAEMON_PAUSE,
  /** A resource ceases to work. */
  RESOURCE_FAILURE,
  /** A disk takes no more for a while. */
  DISK_FULL,
  /** A node's clock jumps to another time. */
  CLOCK_STEP,
  /** An administrator changes the configuration. */
  CONFIGURATION_CHANGE
}
