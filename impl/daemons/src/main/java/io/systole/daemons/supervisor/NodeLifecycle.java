package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;
import java.util.Optional;

/** The supervisor's rules for starting, restarting and stopping a node's roles. */
final class NodeLifecycle {

  private NodeLifecycle() {}

  /** Restarts a role that has ended or failed to start. Gives up after too many failures. */
  static Step<SupervisorState, SupervisorEffect> lost(
      SupervisorState state, SupervisedRole role, boolean soon, SupervisorEffect report) {
    switch (state.phase()) {
      case STOPPING, ABANDONED, ENDED -> {
        return Step.to(state.with(role.without(RolePhase.DOWN, state.awake())), report);
      }
      case UP, LEAVING -> {
        // The code after this switch restarts the role, or ends the node.
      }
    }
    ImmutableList<Long> restarts =
        ImmutableList.<Long>builder()
            .addAll(
                state.restarts().stream()
                    .filter(when -> state.awake() - when < SupervisorLimits.MINUTE)
                    .iterator())
            .add(state.awake())
            .build();
    SupervisorState counted = state.withRestarts(restarts);
    SupervisedRole failed = role.failed(soon);
    Optional<String> excess = state.limits().excess(restarts.size(), failed);
    if (excess.isPresent()) {
      return giveUp(
          counted.with(role.without(RolePhase.DOWN, state.awake())),
          role.phase() == RolePhase.RUNNING,
          excess.get(),
          report);
    }
    long rest = SupervisorLimits.rest(failed.failures());
    return rest == 0
        ? Step.to(
            counted.with(failed.without(RolePhase.SOUGHT, state.awake())),
            report,
            new SupervisorEffect.Find(role.name()))
        : Step.to(counted.with(failed.without(RolePhase.RESTING, state.awake() + rest)), report);
  }

  /**
   * Gives up on a failing role, and ends all roles. If the role had answered pings, the supervisor
   * delays its exit, so that systemd does not restart it at once. Otherwise the node would keep
   * rejoining and failing. The peers would keep waiting for the node, and neither fence it nor
   * start resources.
   */
  static Step<SupervisorState, SupervisorEffect> giveUp(
      SupervisorState state, boolean answered, String why, SupervisorEffect... reports) {
    ImmutableList.Builder<SupervisorEffect> effects = ImmutableList.builder();
    effects.add(reports);
    effects.add(SupervisorMachine.alarm(why + ": the node gives up, and its peers take over"));
    if (answered) {
      effects.add(new SupervisorEffect.RememberGivingUp());
    }
    long away = answered ? state.limits().stayAway() : 0;
    return Step.to(
        state.ending(NodePhase.ABANDONED, NodeStopReason.GIVE_UP, state.awake() + away),
        effects.build());
  }

  /**
   * Delays the controller's start if a supervisor gave up on a role shortly before this boot. A
   * node that joined at once and failed again would interrupt the peers' recovery of its resources.
   */
  static Step<SupervisorState, SupervisorEffect> returnLater(
      SupervisorState state, SupervisedRole controller, long ago) {
    if (controller.phase() != RolePhase.DOWN) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    long rest = Math.min(SupervisorLimits.STAY_AWAY, SupervisorLimits.RETURN_AFTER - ago);
    return rest <= 0
        ? Step.to(state)
        : Step.to(
            state.with(controller.without(RolePhase.RESTING, state.awake() + rest)),
            SupervisorMachine.alarm(
                "this node has given up on a failing daemon, so it joins only in "
                    + Math.ceilDiv(rest, 1000)
                    + " s; to join at once, restart it"));
  }

  /** Ends all roles because one of them is misconfigured. That role is not restarted. */
  static Step<SupervisorState, SupervisorEffect> misconfigured(
      SupervisorState state, SupervisedRole role, String what) {
    return Step.to(
        state
            .with(role.without(RolePhase.DOWN, state.awake()))
            .ending(NodePhase.ABANDONED, NodeStopReason.MISCONFIGURED, 0),
        SupervisorMachine.alarm(
            what
                + "; it can't work as it is configured, its log has the reason: the node gives up;"
                + " correct the configuration and start it again"));
  }

  /**
   * Handles a process that was killed but does not end. It still holds its socket and its locks, so
   * the role cannot be restarted.
   */
  static Step<SupervisorState, SupervisorEffect> unkillable(
      SupervisorState state, SupervisedRole role) {
    SupervisorState without = state.with(role.without(RolePhase.DOWN, state.awake()));
    String what =
        role.name()
            + " (process "
            + role.pid()
            + ") was killed and does not end; it may wait for a disk, see the kernel's log";
    return switch (state.phase()) {
      case UP, LEAVING -> giveUp(without, false, what);
      case STOPPING, ABANDONED, ENDED -> Step.to(without, SupervisorMachine.alarm(what));
    };
  }

  /** Begins to stop the node. If the controller runs, the node first leaves the cluster. */
  static Step<SupervisorState, SupervisorEffect> leave(
      SupervisorState state, NodeStopReason why, SupervisorEffect report) {
    if (state.phase() == NodePhase.LEAVING && !(why == NodeStopReason.STOP && isRenewing(state))) {
      return Step.to(state, report);
    }
    NodePhase next = controllerRuns(state) ? NodePhase.LEAVING : NodePhase.STOPPING;
    return Step.to(state.ending(next, why, state.awake() + state.limits().leaveTimeout()), report);
  }

  /**
   * Begins to restart all roles with the installed build. Normally the resources keep running, and
   * the executor finishes its running operations. But an active watchdog would reset a node that
   * has resources and no roles. In that case the resources first move to other nodes.
   */
  static Step<SupervisorState, SupervisorEffect> renew(
      SupervisorState state, SupervisorEffect report) {
    boolean wouldBeReset =
        state.watchdog().device() != WatchdogFeedingFacts.Device.STOPPED
            && state.watchdog().holding();
    return state.phase() == NodePhase.LEAVING || wouldBeReset
        ? leave(state, NodeStopReason.NEW_BUILD, report)
        : Step.to(state.ending(NodePhase.STOPPING, NodeStopReason.NEW_BUILD, 0), report);
  }

  static Step<SupervisorState, SupervisorEffect> terminate(
      SupervisorState state, SupervisedRole role) {
    return Step.to(
        state.with(role.in(RolePhase.STOPPING, state.awake())),
        new SupervisorEffect.Terminate(role.name(), role.pid()));
  }

  static Step<SupervisorState, SupervisorEffect> proceed(
      Step<SupervisorState, SupervisorEffect> step) {
    SupervisorState state = step.state();
    Step<SupervisorState, SupervisorEffect> more =
        switch (state.phase()) {
          case UP -> startNext(state);
          case LEAVING -> askLeave(state);
          case STOPPING -> stopNext(WatchdogFeedingRules.doubtedIfLost(state));
          case ABANDONED -> killAll(WatchdogFeedingRules.doubtedIfLost(state));
          case ENDED -> Step.to(state);
        };
    return Step.to(
        more.state(),
        ImmutableList.<SupervisorEffect>builder()
            .addAll(step.effects())
            .addAll(more.effects())
            .build());
  }

  private static Step<SupervisorState, SupervisorEffect> startNext(SupervisorState before) {
    SupervisorState state = before;
    ImmutableList.Builder<SupervisorEffect> finds = ImmutableList.builder();
    for (SupervisedRole role : before.roles()) {
      if (role.phase() == RolePhase.DOWN && mayStart(before, role)) {
        state = state.with(role.without(RolePhase.SOUGHT, state.awake()));
        finds.add(new SupervisorEffect.Find(role.name()));
      }
    }
    return Step.to(state, finds.build());
  }

  private static boolean mayStart(SupervisorState state, SupervisedRole role) {
    SupervisedRole first = state.roles().getFirst();
    return role.name().equals(SupervisorMachine.CONTROLLER)
        ? state.roles().stream()
            .allMatch(r ->
                r.equals(role)
                    || r.name().equals(SupervisorMachine.EXECUTOR)
                    || r.name().equals(SupervisorMachine.COORDINATION)
                    || r.phase() == RolePhase.RUNNING)
        : role.equals(first) || first.phase() == RolePhase.RUNNING;
  }

  /**
   * Asks the controller to leave, unless a request is pending. A restart of the controller ends the
   * pending request, so the new controller is asked again.
   */
  private static Step<SupervisorState, SupervisorEffect> askLeave(SupervisorState state) {
    return state.leaveAsked() || !controllerRuns(state)
        ? Step.to(state)
        : Step.to(state.withLeaveAsked(true), new SupervisorEffect.AskLeave());
  }

  private static boolean controllerRuns(SupervisorState state) {
    return state
        .role(SupervisorMachine.CONTROLLER)
        .map(role -> role.phase() == RolePhase.RUNNING)
        .orElse(false);
  }

  private static Step<SupervisorState, SupervisorEffect> stopNext(SupervisorState before) {
    SupervisorState state = withoutRest(before);
    Optional<SupervisedRole> last =
        state.roles().reverse().stream().filter(role -> !isDone(state, role)).findFirst();
    if (last.isEmpty()) {
      return stopped(state);
    }
    SupervisedRole role = last.get();
    if (WatchdogFeedingRules.awaitsClosing(state, role)) {
      return Step.to(state, WatchdogFeedingRules.close(state));
    }
    return switch (role.phase()) {
      case STARTING, RUNNING ->
          finishes(state, role) ? finish(state, role) : terminate(state, role);
      case DOWN, SOUGHT, LAUNCHING, STUCK, KILLED, FINISHING, STOPPING, RESTING -> Step.to(state);
    };
  }

  /**
   * Whether a role needs no stop, usually because it is down. During an update, the messaging role
   * also needs no stop. The engine must keep running, or else the peers would lose and fence the
   * node.
   */
  static boolean isDone(SupervisorState state, SupervisedRole role) {
    boolean stays =
        role.name().equals(SupervisorMachine.MESSAGING)
            && role.phase() == RolePhase.RUNNING
            && isRenewing(state);
    return stays || role.phase() == RolePhase.DOWN;
  }

  static boolean isRenewing(SupervisorState state) {
    return state.ending().equals(Optional.of(NodeStopReason.NEW_BUILD));
  }

  /** Whether to let the executor finish its operations before it restarts with a new build. */
  private static boolean finishes(SupervisorState state, SupervisedRole role) {
    return role.name().equals(SupervisorMachine.EXECUTOR)
        && role.phase() == RolePhase.RUNNING
        && isRenewing(state);
  }

  private static Step<SupervisorState, SupervisorEffect> finish(
      SupervisorState state, SupervisedRole role) {
    return Step.to(
        state.with(role.in(RolePhase.FINISHING, state.awake())),
        new SupervisorEffect.Finish(role.name(), role.pid()));
  }

  private static Step<SupervisorState, SupervisorEffect> stopped(SupervisorState state) {
    NodeStopReason why = state.ending().orElse(NodeStopReason.STOP);
    if (why == NodeStopReason.NEW_BUILD && state.installed().equals(state.build())) {
      SupervisorState again = state.again();
      Step<SupervisorState, SupervisorEffect> first = startNext(again);
      return Step.to(
          first.state(),
          ImmutableList.<SupervisorEffect>builder()
              .add(SupervisorMachine.report("all roles start again, as build " + state.build()))
              .addAll(first.effects())
              .build());
    }
    return WatchdogFeedingRules.end(state, why);
  }

  private static Step<SupervisorState, SupervisorEffect> killAll(SupervisorState before) {
    SupervisorState state = withoutRest(before);
    ImmutableList.Builder<SupervisorEffect> kills = ImmutableList.builder();
    for (SupervisedRole role : state.roles()) {
      if (WatchdogFeedingRules.awaitsClosing(state, role)) {
        kills.addAll(WatchdogFeedingRules.close(state));
      } else if (role.phase().hasProcess() && role.phase() != RolePhase.KILLED) {
        state = state.with(role.in(RolePhase.KILLED, state.awake()));
        kills.add(new SupervisorEffect.Kill(role.name(), role.pid()));
      }
    }
    boolean down = state.roles().stream().allMatch(role -> role.phase() == RolePhase.DOWN);
    return down && state.awake() >= state.stopAt()
        ? WatchdogFeedingRules.end(state, state.ending().orElse(NodeStopReason.GIVE_UP))
        : Step.to(state, kills.build());
  }

  private static SupervisorState withoutRest(SupervisorState state) {
    return state.withRoles(
        state.roles().stream()
            .map(role ->
                role.phase() == RolePhase.RESTING
                    ? role.without(RolePhase.DOWN, state.awake())
                    : role)
            .collect(ImmutableList.toImmutableList()));
  }
}
