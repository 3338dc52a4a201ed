package io.systole.daemons.supervisor;

/** The commands of a supervisor to its shell. */
public sealed interface SupervisorEffect {

  /** Look for a running process of the role. The result is {@code Found} or {@code Missed}. */
  record Find(String role) implements SupervisorEffect {}

  /** Start a process. The result is the event {@code Launched} or {@code LaunchFailed}. */
  record Launch(String role) implements SupervisorEffect {}

  /**
   * Ping the role's event loop. On a node with a watchdog, a ping also asks the controller about
   * quorum ({@code QuorumTold}) and the executor about active resources ({@code HoldingTold}).
   */
  record Ping(String role) implements SupervisorEffect {}

  /** Make the process log its thread stacks, even if the process is suspended. */
  record DumpStacks(String role, long pid) implements SupervisorEffect {}

  /** Ask the executor to finish its running operations. The result is {@code Finished}. */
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

  /** Ask the controller to move this node's resources away. The result is {@code LeaveEnded}. */
  record AskLeave() implements SupervisorEffect {}

  /** Record on disk, for the next supervisor, that this supervisor gave up on a failing role. */
  record RememberGivingUp() implements SupervisorEffect {}

  /** Restart the machine without waiting for anything. */
  record RestartMachine() implements SupervisorEffect {}

  /** Open the watchdog's device, which arms it. A failure causes {@code WatchdogFailed}. */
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
