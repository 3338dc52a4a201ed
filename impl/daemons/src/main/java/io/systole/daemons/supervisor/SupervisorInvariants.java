package io.systole.daemons.supervisor;

import static com.google.common.collect.Iterables.all;
import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;
import java.util.HashSet;
import java.util.Set;

/** The invariants of a supervisor. */
public final class SupervisorInvariants {

  public static final Invariants<SupervisorState> ALL =
      Invariants.of(
          invariant("APhaseWithAProcessHasItsId", SupervisorInvariants::idsFitPhases),
          invariant("NoProcessIsWatchedTwice", SupervisorInvariants::idsDiffer),
          invariant("AStoppingNodeStartsNothing", SupervisorInvariants::stoppingStartsNothing),
          invariant("RolesStopInOrder", SupervisorInvariants::stopsInOrder),
          invariant("AnEndedNodeHasNoProcess", SupervisorInvariants::endedIsEmpty),
          invariant("ANodeThatGoesDownHasAReason", SupervisorInvariants::endingHasReason),
          invariant("RestartsAreBounded", SupervisorInvariants::restartsAreBounded),
          invariant("AnArmedWatchdogHasATimeout", SupervisorInvariants::armedHasTimeout),
          invariant(
              "OnlyANodeThatMayHoldResourcesEndsArmed", SupervisorInvariants::endsArmedIfHolding));

  private SupervisorInvariants() {}

  private static boolean idsFitPhases(SupervisorState state) {
    return all(state.roles(), role -> role.phase().hasProcess() == role.pid() > 0);
  }

  private static boolean idsDiffer(SupervisorState state) {
    Set<Long> pids = new HashSet<>();
    return all(state.roles(), role -> role.pid() <= 0 || pids.add(role.pid()));
  }

  private static boolean stoppingStartsNothing(SupervisorState state) {
    return switch (state.phase()) {
      case STOPPING, ABANDONED, ENDED ->
          state.roles().stream().noneMatch(role -> role.phase() == RolePhase.RESTING);
      case UP, LEAVING -> true;
    };
  }

  /** When a role has been asked to stop, all roles that were started after it have ended. */
  private static boolean stopsInOrder(SupervisorState state) {
    if (state.phase() != NodePhase.STOPPING) {
      return true;
    }
    boolean stopping = false;
    for (SupervisedRole role : state.roles()) {
      if (stopping && role.phase() != RolePhase.DOWN) {
        return false;
      }
      stopping =
          stopping || role.phase() == RolePhase.STOPPING || role.phase() == RolePhase.FINISHING;
    }
    return true;
  }

  private static boolean endedIsEmpty(SupervisorState state) {
    return state.phase() != NodePhase.ENDED
        || state.roles().stream().allMatch(role -> NodeLifecycle.isDone(state, role));
  }

  private static boolean endingHasReason(SupervisorState state) {
    return state.ending().isPresent() == (state.phase() != NodePhase.UP);
  }

  private static boolean armedHasTimeout(SupervisorState state) {
    return !state.watchdog().armed() || state.watchdog().timeout() > 0;
  }

  private static boolean endsArmedIfHolding(SupervisorState state) {
    return state.phase() != NodePhase.ENDED
        || !state.watchdog().armed()
        || state.watchdog().holding()
        || state.watchdog().lease().revoked();
  }

  private static boolean restartsAreBounded(SupervisorState state) {
    return state.restarts().size() <= state.limits().restartsPerMinute() + 1;
  }
}
