package io.systole.daemons.supervisor;

/**
 * The phases of a supervisor.
 *
 * <pre>
 *   UP ── StopAsked, another build ──> LEAVING ── LeaveEnded, timeout ──> STOPPING ──> ENDED
 *   UP ── no controller to ask ──> STOPPING
 *   UP, LEAVING ── too many restarts, a role or the watchdog is misconfigured ──> ABANDONED
 *   UP, LEAVING, STOPPING ── fenced, and yet alive ──> ABANDONED ──> ENDED
 *   STOPPING ── the supervisor is of the installed build ──> UP
 * </pre>
 */
public enum NodePhase {
  /** All roles are to run. */
  UP,
  /** All roles keep running until the cluster has moved this node's resources away. */
  LEAVING,
  /** The roles end, one after another, last started first. */
  STOPPING,
  /** The roles are killed, all at once. */
  ABANDONED,
  /** Nothing runs. */
  ENDED
}
