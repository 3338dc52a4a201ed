package io.systole.daemons.supervisor;

/**
 * The phases of a supervisor.
 *
 * <pre>
 *   UP ── StopAsked, another build ──> LEAVING ── LeaveEnded, timeout ──> STOPPING ──> ENDED
 *   UP ── no controller to ask ──> STOPPING
 *   UP, LEAVING ── too many restarts, a role or the watchdog is misconfigured ──> ABANDONED
 *   UP, LEAVING, STOPPING ── fenced, and yet alive ──> ABANDONED ──> ENDED
 *   STOPPING ── an update, and the supervisor already runs the installed build ──> UP
 * </pre>
 */
public enum NodePhase {
  /** The normal phase: the supervisor keeps all roles running. */
  UP,
  /** The node waits until the cluster has moved its resources away. All roles keep running. */
  LEAVING,
  /** The roles end, one after another, last started first. */
  STOPPING,
  /** The roles are killed, all at once. */
  ABANDONED,
  ENDED
}
