package io.systole.protocol.fencing;

/** A timer of a round; equal values name the same timer. */
public sealed interface FencingTimer {

  /** The longest that an originator waits for replies to its query. */
  record QueryTimer(OperationId operation) implements FencingTimer {}

  /** The longest that an originator waits for a peer to execute. */
  record ExecuteTimer(CallId call) implements FencingTimer {}

  /** The limit for a whole fencing: the client's timeout, or longer if the devices need it. */
  record RoundTimer(OperationId operation) implements FencingTimer {}

  /** The delay before the executing peer runs a call. */
  record DelayTimer(CallId call) implements FencingTimer {}
}
