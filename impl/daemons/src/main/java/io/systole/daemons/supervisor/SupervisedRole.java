package io.systole.daemons.supervisor;

/**
 * A role under supervision. Times are of the supervisor's waking time, see {@link
 * SupervisorState#awake()}.
 *
 * @param pid the process's id, 0 if there is none
 * @param build of the process, empty until it has reported it
 * @param since when the phase began; for a resting role, when its rest ends
 * @param heard when it last answered
 * @param failures how often in a row it ended soon after its start
 * @param hung for how long it was stuck during those failures
 * @param restarts how often it was started again since the supervisor began
 */
public record SupervisedRole(
    String name,
    RolePhase phase,
    long pid,
    String build,
    long since,
    long heard,
    int failures,
    long hung,
    int restarts) {

  static SupervisedRole down(String name) {
    return new SupervisedRole(name, RolePhase.DOWN, 0, "", 0, 0, 0, 0, 0);
  }

  /** In a phase that has no process. */
  SupervisedRole without(RolePhase newPhase, long newSince) {
    return new SupervisedRole(name, newPhase, 0, "", newSince, 0, failures, hung, restarts);
  }

  /** With a new process that has not answered. */
  SupervisedRole starting(long newPid, long now) {
    return new SupervisedRole(
        name, RolePhase.STARTING, newPid, "", now, now, failures, hung, restarts);
  }

  /** The process answered. */
  SupervisedRole answered(String newBuild, long now) {
    long begun = phase == RolePhase.RUNNING ? since : now;
    return new SupervisedRole(
        name, RolePhase.RUNNING, pid, newBuild, begun, now, failures, hung, restarts);
  }

  /** In another phase with the same process. */
  SupervisedRole in(RolePhase newPhase, long now) {
    return new SupervisedRole(name, newPhase, pid, build, now, heard, failures, hung, restarts);
  }

  /** After one more failure, or after the first one of a row. */
  SupervisedRole failed(boolean soon) {
    int row = soon ? failures + 1 : 1;
    return new SupervisedRole(
        name, phase, pid, build, since, heard, row, soon ? hung : 0, restarts + 1);
  }

  /** Without its earlier failures, if it has answered for a minute since. */
  SupervisedRole forgiven() {
    return heard - since < SupervisorLimits.MINUTE
        ? this
        : new SupervisedRole(name, phase, pid, build, since, heard, 0, 0, restarts);
  }

  /** With the time since its last answer added to {@link #hung}. */
  SupervisedRole hungUntil(long now) {
    return new SupervisedRole(
        name, phase, pid, build, since, heard, failures, hung + now - heard, restarts);
  }
}
