package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;

/** Handles the supervisor's ticks: pings the roles, and enforces their timeouts. */
final class SupervisorTickHandler {

  /**
   * The store's process is normally killed as soon as it hangs without using the processor. Once
   * that process has failed this often in a row, the supervisor waits for the ping timeout instead.
   */
  static final int MAX_EARLY_KILLS = 5;

  private SupervisorTickHandler() {}

  /**
   * Returns the milliseconds until the next check of the roles. Normally this is one tick, at most
   * a second. If all roles have answered, the supervisor can sleep until the next ping is due.
   */
  static long untilNextLook(SupervisorState state) {
    SupervisorLimits limits = state.limits();
    long calm = state.phase() == NodePhase.UP ? SupervisorLimits.LONGEST_CALM : 0;
    for (SupervisedRole role : state.roles()) {
      long untilAsked = role.heard() + limits.peace() - state.awake();
      calm = Math.min(calm, role.phase() == RolePhase.RUNNING ? untilAsked : 0);
    }
    return Math.min(Math.max(0, calm) + limits.tick(), SupervisorLimits.LONGEST_CALM);
  }

  static Step<SupervisorState, SupervisorEffect> ticked(SupervisorState before) {
    SupervisorState state = before;
    ImmutableList.Builder<SupervisorEffect> effects = ImmutableList.builder();
    for (SupervisedRole role : before.roles()) {
      Step<SupervisorState, SupervisorEffect> step = ticked(state, role);
      state = step.state();
      effects.addAll(step.effects());
    }
    if (state.phase() == NodePhase.LEAVING && state.awake() >= state.stopAt()) {
      state = state.withLeaveAsked(false).withPhase(NodePhase.STOPPING);
      effects.add(
          SupervisorMachine.alarm(
              "the cluster did not let this node leave within "
                  + state.limits().leaveTimeout()
                  + " ms (shutdown-escalation): it stops now, and its peers may fence it"));
    }
    return Step.to(state, effects.build());
  }

  private static Step<SupervisorState, SupervisorEffect> ticked(
      SupervisorState state, SupervisedRole role) {
    SupervisorLimits limits = state.limits();
    return switch (role.phase()) {
      case STARTING ->
          isOver(state, role.since(), limits.startTimeout())
              ? silent(state, role)
              : ping(state, role);
      case RUNNING -> running(state, role);
      case STOPPING ->
          isOver(state, role.since(), limits.stopTimeout()) ? stuck(state, role) : Step.to(state);
      case FINISHING ->
          isOver(state, role.since(), limits.stopTimeout())
              ? NodeLifecycle.terminate(state, role)
              : Step.to(state);
      case STUCK ->
          isOver(state, role.since(), SupervisorLimits.DUMP) ? kill(state, role) : Step.to(state);
      case RESTING -> isOver(state, role.since(), 0) ? seek(state, role) : Step.to(state);
      case KILLED ->
          isOver(state, role.since(), SupervisorLimits.KILL)
              ? NodeLifecycle.unkillable(state, role)
              : Step.to(state);
      case DOWN, SOUGHT, LAUNCHING -> Step.to(state);
    };
  }

  /**
   * Kills the store's frozen process at once. In a two-node cluster, the peer's replica cannot go
   * on alone until this process has ended. After several failures in a row, the process gets the
   * whole {@code ping-timeout} instead. This keeps a series of short hangs from using up the
   * allowed restarts.
   */
  static Step<SupervisorState, SupervisorEffect> stoodStill(
      SupervisorState state, SupervisedRole role, long pid) {
    if (pid != role.pid()) {
      return Step.refuse(state, SupervisorRefusal.OTHER_PROCESS);
    }
    SupervisedRole failing = role.forgiven();
    int spare = Math.min(MAX_EARLY_KILLS, state.limits().restartsPerMinute() / 2);
    if (role.phase() != RolePhase.RUNNING || failing.failures() >= spare) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    return Step.to(
        state.with(failing.in(RolePhase.KILLED, state.awake())),
        SupervisorMachine.alarm(
            role.name()
                + " (process "
                + pid
                + ") neither answers nor computes; it is killed, so that the other node can go on"),
        new SupervisorEffect.Kill(role.name(), pid));
  }

  /** Pings a running role if a ping is due. The ping timeout begins when the ping is due. */
  private static Step<SupervisorState, SupervisorEffect> running(
      SupervisorState state, SupervisedRole role) {
    long due = role.heard() + state.limits().peace();
    if (isOver(state, due, state.limits().pingTimeout())) {
      return silent(state, role);
    }
    return isOver(state, due, 0) ? ping(state, role) : Step.to(state);
  }

  /**
   * Handles a role that does not answer, normally by killing and restarting it. After a minute of
   * repeated hangs, the supervisor gives up, so that the peers can fence the node and take over.
   */
  private static Step<SupervisorState, SupervisorEffect> silent(
      SupervisorState state, SupervisedRole role) {
    SupervisedRole failing = role.forgiven();
    return failing.hung() >= SupervisorLimits.MINUTE && isWanted(state)
        ? NodeLifecycle.giveUp(state, true, role.name() + " is stuck again and again")
        : stuck(state, failing.hungUntil(state.awake()));
  }

  private static boolean isWanted(SupervisorState state) {
    return state.phase() == NodePhase.UP || state.phase() == NodePhase.LEAVING;
  }

  private static boolean isOver(SupervisorState state, long since, long limit) {
    return state.awake() - since >= limit;
  }

  private static Step<SupervisorState, SupervisorEffect> ping(
      SupervisorState state, SupervisedRole role) {
    return Step.to(state, new SupervisorEffect.Ping(role.name()));
  }

  private static Step<SupervisorState, SupervisorEffect> stuck(
      SupervisorState state, SupervisedRole role) {
    long silent = state.awake() - Math.max(role.heard(), role.since());
    return Step.to(
        state.with(role.in(RolePhase.STUCK, state.awake())),
        SupervisorMachine.alarm(
            role.name()
                + " (process "
                + role.pid()
                + ") is stuck: no answer for "
                + silent
                + " ms; it is killed, its stacks are in its log"),
        new SupervisorEffect.DumpStacks(role.name(), role.pid()));
  }

  private static Step<SupervisorState, SupervisorEffect> kill(
      SupervisorState state, SupervisedRole role) {
    return Step.to(
        state.with(role.in(RolePhase.KILLED, state.awake())),
        new SupervisorEffect.Kill(role.name(), role.pid()));
  }

  private static Step<SupervisorState, SupervisorEffect> seek(
      SupervisorState state, SupervisedRole role) {
    return Step.to(
        state.with(role.without(RolePhase.SOUGHT, state.awake())),
        new SupervisorEffect.Find(role.name()));
  }
}
