package io.systole.protocol.fencing;

/** A timer that a fencer runs during a fencing. Equal values name the same timer. */
public sealed interface FencingTimer {

  /** The longest that an originator waits for replies to its query. */
  record QueryTimer(OperationId operation) implements FencingTimer {}

  /** The longest that an originator waits for a peer to run a device and report the result. */
  record ExecuteTimer(CallId call) implements FencingTimer {}

  /** The limit for a whole fencing: the client's timeout, or longer if the devices need it. */
  record RoundTimer(OperationId operation) implements FencingTimer {}

  /** The configured delay that a fencer waits before it runs a device's agent. */
  record DelayTimer(CallId call) implements FencingTimer {}
}
