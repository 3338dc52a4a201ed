package io.systole.daemons.supervisor;

/** The commands of a supervisor to its shell. */
public sealed interface SupervisorEffect {

  /** Look whether a process of the role is alive; ends in {@code Found} or {@code Missed}. */
  record Find(String role) implements SupervisorEffect {}

  /** Start a process; ends in {@code Launched} or {@code LaunchFailed}, later in {@code Exited}. */
  record Launch(String role) implements SupervisorEffect {}

  /**
   * Ping the role's event loop. With a watchdog, a ping of the controller also asks for quorum
   * ({@code QuorumTold}), and one of the executor for its resources ({@code HoldingTold}).
   */
  record Ping(String role) implements SupervisorEffect {}

  /** Have the process write the stacks of its threads to its log, even if it is stopped. */
  record DumpStacks(String role, long pid) implements SupervisorEffect {}

  /** Ask the executor to finish its running operations; ends in {@code Finished}. */
  record Finish(String role, long pid) implements SupervisorEffect {}

  /**
   * Ask the executor to take no further orders. Every step repeats this request until the event
   * {@code ExecutorClosed} arrives.
   */
  record CloseExecutor() implements SupervisorEffect {}

  /** Ask the process to end cleanly (SIGTERM). */
  record Terminate(String role, long pid) implements SupervisorEffect {}

  /** End the process by force (SIGKILL). */
  record Kill(String role, long pid) implements SupervisorEffect {}

  /** Ask the controller to have this node's resources moved away; ends in {@code LeaveEnded}. */
  record AskLeave() implements SupervisorEffect {}

  /** Record on disk that the node gave up, so the next supervisor gets {@code GaveUpBefore}. */
  record RememberGivingUp() implements SupervisorEffect {}

  /** Restart the machine without waiting for anything. */
  record RestartMachine() implements SupervisorEffect {}

  /** Open the watchdog's device, which arms it; may end in {@code WatchdogFailed}. */
  record ArmWatchdog(long timeoutMillis) implements SupervisorEffect {}

  /** Restart the watchdog's countdown. */
  record FeedWatchdog() implements SupervisorEffect {}

  /** Stop the watchdog's countdown. */
  record DisarmWatchdog() implements SupervisorEffect {}

  /** Log a message for the administrator. */
  record Report(boolean alarming, String text) implements SupervisorEffect {}

  /** End the supervisor, since all processes have ended. */
  record End(NodeStopReason ending) implements SupervisorEffect {}
}
