package io.systole.daemons.supervisor;

/**
 * A role under supervision. Times are on a clock that omits the supervisor's own pauses; see {@link
 * SupervisorState#awake()}.
 *
 * @param pid the process's id, 0 if there is none
 * @param build the build of the process, empty until the process has reported it
 * @param since when the phase began; in the phase RESTING, when the role is started again
 * @param heard when the role last answered
 * @param failures how often in a row the role ended soon after its start
 * @param hung the total milliseconds for which the role hung in its current series of failures
 * @param restarts how often the role was restarted since the supervisor began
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

  SupervisedRole without(RolePhase newPhase, long newSince) {
    return new SupervisedRole(name, newPhase, 0, "", newSince, 0, failures, hung, restarts);
  }

  SupervisedRole starting(long newPid, long now) {
    return new SupervisedRole(
        name, RolePhase.STARTING, newPid, "", now, now, failures, hung, restarts);
  }

  SupervisedRole answered(String newBuild, long now) {
    long begun = phase == RolePhase.RUNNING ? since : now;
    return new SupervisedRole(
        name, RolePhase.RUNNING, pid, newBuild, begun, now, failures, hung, restarts);
  }

  SupervisedRole in(RolePhase newPhase, long now) {
    return new SupervisedRole(name, newPhase, pid, build, now, heard, failures, hung, restarts);
  }

  SupervisedRole failed(boolean soon) {
    int row = soon ? failures + 1 : 1;
    return new SupervisedRole(
        name, phase, pid, build, since, heard, row, soon ? hung : 0, restarts + 1);
  }

  /** A copy without the earlier failures, if the role has been answering for a minute. */
  SupervisedRole forgiven() {
    return heard - since < SupervisorLimits.MINUTE
        ? this
        : new SupervisedRole(name, phase, pid, build, since, heard, 0, 0, restarts);
  }

  SupervisedRole hungUntil(long now) {
    return new SupervisedRole(
        name, phase, pid, build, since, heard, failures, hung + now - heard, restarts);
  }
}
