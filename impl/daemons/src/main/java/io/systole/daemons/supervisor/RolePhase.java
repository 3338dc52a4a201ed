package io.systole.daemons.supervisor;

/** The phase of a role's process. */
public enum RolePhase {
  /** There is no process, and none is wanted now. */
  DOWN(false),
  /** The supervisor looks for a process that an earlier supervisor may have started. */
  SOUGHT(false),
  /** The process is being started. */
  LAUNCHING(false),
  /** The process exists and has not answered yet. */
  STARTING(true),
  /** The process answers. */
  RUNNING(true),
  /** The process did not answer in time. It is writing its stacks, and will be killed. */
  STUCK(true),
  /** The process was killed and has not ended yet. */
  KILLED(true),
  /** The executor finishes its running operations before it is stopped, and starts no others. */
  FINISHING(true),
  /** The process was asked to end. */
  STOPPING(true),
  /** The process has ended, and is started again after a pause. */
  RESTING(false);

  private final boolean process;

  RolePhase(boolean process) {
    this.process = process;
  }

  /** Whether there is a process whose id is known. */
  public boolean hasProcess() {
    return process;
  }
}
