package io.systole.daemons.supervisor;

/** The inputs of a supervisor. */
public sealed interface SupervisorEvent {

  /** When the event happened, in milliseconds of a clock that never goes back. */
  long now();

  /** The supervisor's process has begun. */
  record Began(long now) implements SupervisorEvent {}

  /**
   * An earlier supervisor gave up on a failing role, and meant to keep the node out of the cluster
   * for a while. That wait was cut short, for example because the node was fenced.
   *
   * @param ago the milliseconds since that supervisor gave up; negative if the clock was set back
   */
  record GaveUpBefore(long ago, long now) implements SupervisorEvent {}

  /** A process that an earlier supervisor started still serves the role. */
  record Found(String role, long pid, long now) implements SupervisorEvent {}

  /** No running process of the role was found. */
  record Missed(String role, long now) implements SupervisorEvent {}

  /** A process of the role was started. */
  record Launched(String role, long pid, long now) implements SupervisorEvent {}

  /** No process could be started. */
  record LaunchFailed(String role, String reason, long now) implements SupervisorEvent {}

  /** The role's event loop has answered a ping. */
  record Ponged(String role, long pid, String build, long now) implements SupervisorEvent {}

  /**
   * The role's process has ended.
   *
   * @param installed the build that would be started now
   */
  record Exited(String role, long pid, String installed, RoleProcessExit end, long now)
      implements SupervisorEvent {}

  /** It is time for the periodic check of the roles. */
  record Ticked(long now) implements SupervisorEvent {}

  /**
   * The administrator wants the node to stop.
   *
   * @param leaveFirst whether the cluster is asked first to move this node's resources away
   */
  record StopAsked(boolean leaveFirst, long now) implements SupervisorEvent {}

  /**
   * The request to leave has been answered, or has failed.
   *
   * @param left whether no resource runs on this node any more
   */
  record LeaveEnded(boolean left, String reason, long now) implements SupervisorEvent {}

  /** The store's process is frozen. In a two-node cluster, this blocks the other node's store. */
  record StoodStill(String role, long pid, long now) implements SupervisorEvent {}

  /** The reply to {@code Finish}: the executor's operations have ended, or the request failed. */
  record Finished(String role, long pid, long now) implements SupervisorEvent {}

  /**
   * The controller has learned that the cluster counts this node as fenced.
   *
   * @param panic whether the machine is to be restarted at once
   */
  record FencedAlive(boolean panic, String reason, long now) implements SupervisorEvent {}

  /** The controller has reported whether its view of the cluster is quorate. */
  record QuorumTold(boolean quorate, long now) implements SupervisorEvent {}

  /**
   * The executor has reported whether any resource may be active here.
   *
   * @param asked when the supervisor sent the request
   */
  record HoldingTold(boolean holding, long asked, long now) implements SupervisorEvent {}

  /**
   * The executor takes no further orders.
   *
   * @param holding whether any resource may be active here, or waits for its start
   */
  record ExecutorClosed(boolean holding, long now) implements SupervisorEvent {}

  /** The fencer has granted or revoked the lease that allows feeding. */
  record LeaseTold(WatchdogFeedingFacts.Lease lease, long now) implements SupervisorEvent {}

  /** An earlier supervisor has left the watchdog armed. */
  record WatchdogInherited(long now) implements SupervisorEvent {}

  /** The watchdog's device could not be opened, set or fed. */
  record WatchdogFailed(String reason, long now) implements SupervisorEvent {}
}
