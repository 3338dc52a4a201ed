package io.systole.daemons.supervisor;

import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Decides which of a node's processes are started, killed and stopped, and when.
 *
 * <p>The roles have a start order. The first role starts alone, since the other roles communicate
 * through it. Once the first role answers, the others start in parallel. The controller starts when
 * all roles but the executor and the store answer. A process that an earlier supervisor left
 * running is adopted. A process that ends is restarted at once, or after a pause if it keeps
 * ending. A process that does not answer is killed and then restarted.
 *
 * <p>All roles end if roles fail too often, a role is misconfigured, or the program was replaced. A
 * node with half of its roles, or with roles of two builds, is worse than a lost node. {@link
 * NodeLifecycle#renew} defines what happens to the resources while the roles are replaced.
 *
 * <p>If the cluster counts this node as fenced, the roles are killed at once. The shell then ends
 * the resources, on {@link SupervisorEffect.End} with {@link NodeStopReason#FENCED}. {@link
 * WatchdogFeedingRules} decides when the node's watchdog is fed.
 *
 * <p>Specified in {@code spec/supervisor}.
 */
public final class SupervisorMachine
    implements Machine<SupervisorState, SupervisorEvent, SupervisorEffect> {

  /** The role that knows whether anything still runs on the node. */
  public static final String CONTROLLER = "controller";

  /** The role that runs the embedded engine. A node with Corosync does not have it. */
  static final String MESSAGING = "messaging";

  /** The role that knows which resources the node holds. */
  static final String EXECUTOR = "executor";

  static final String COORDINATION = "coordination";

  @Override
  public Step<SupervisorState, SupervisorEffect> step(SupervisorState before, SupervisorEvent e) {
    if (before.phase() == NodePhase.ENDED) {
      return Step.refuse(before, SupervisorRefusal.ENDED);
    }
    SupervisorState state = at(before, e.now());
    Step<SupervisorState, SupervisorEffect> step =
        switch (e) {
          case SupervisorEvent.Began _ -> Step.to(state);
          case SupervisorEvent.GaveUpBefore earlier ->
              of(state, CONTROLLER, (s, r) -> NodeLifecycle.returnLater(s, r, earlier.ago()));
          case SupervisorEvent.Found found -> of(state, found.role(), (s, r) -> found(s, r, found));
          case SupervisorEvent.Missed missed -> of(state, missed.role(), SupervisorMachine::missed);
          case SupervisorEvent.Launched launched ->
              of(state, launched.role(), (s, r) -> launched(s, r, launched));
          case SupervisorEvent.LaunchFailed failed ->
              of(state, failed.role(), (s, r) -> launchFailed(s, r, failed));
          case SupervisorEvent.Ponged ponged ->
              of(state, ponged.role(), (s, r) -> ponged(s, r, ponged));
          case SupervisorEvent.Exited exited ->
              of(state, exited.role(), (s, r) -> exited(s, r, exited));
          case SupervisorEvent.StoodStill still ->
              of(
                  state,
                  still.role(),
                  (s, r) -> SupervisorTickHandler.stoodStill(s, r, still.pid()));
          case SupervisorEvent.Ticked _ ->
              WatchdogFeedingRules.feed(SupervisorTickHandler.ticked(state));
          case SupervisorEvent.StopAsked asked -> stopAsked(state, asked);
          case SupervisorEvent.LeaveEnded ended -> leaveEnded(state, ended);
          case SupervisorEvent.Finished finished ->
              of(state, finished.role(), (s, r) -> finished(s, r, finished));
          case SupervisorEvent.FencedAlive fenced -> fencedAlive(state, fenced);
          case SupervisorEvent.QuorumTold told ->
              Step.to(state.with(state.watchdog().quorate(told.quorate())));
          case SupervisorEvent.HoldingTold told -> WatchdogFeedingRules.holdingTold(state, told);
          case SupervisorEvent.ExecutorClosed closed ->
              Step.to(state.with(state.watchdog().settled(closed.holding())));
          case SupervisorEvent.LeaseTold told -> WatchdogFeedingRules.leaseTold(state, told);
          case SupervisorEvent.WatchdogInherited _ -> WatchdogFeedingRules.inherited(state);
          case SupervisorEvent.WatchdogFailed failed -> WatchdogFeedingRules.failed(state, failed);
        };
    if (step.refusal().isPresent()) {
      return Step.refuse(before, step.refusal().get());
    }
    // After a failed request to leave, ask again only at the next event, not at once.
    boolean leaveFailed = e instanceof SupervisorEvent.LeaveEnded ended && !ended.left();
    return leaveFailed ? step : NodeLifecycle.proceed(step);
  }

  /**
   * Records the event's time, and adds the elapsed time to {@code awake}. The added time is capped,
   * so that roles do not time out just because the supervisor itself was suspended.
   */
  private static SupervisorState at(SupervisorState state, long now) {
    if (state.clock() == 0) {
      return state.withTime(now, state.awake());
    }
    long passed = Math.max(0, now - state.clock());
    long most = SupervisorTickHandler.untilNextLook(state) + state.limits().tick();
    return state.withTime(Math.max(state.clock(), now), state.awake() + Math.min(passed, most));
  }

  private static Step<SupervisorState, SupervisorEffect> of(
      SupervisorState state,
      String role,
      BiFunction<SupervisorState, SupervisedRole, Step<SupervisorState, SupervisorEffect>> step) {
    Optional<SupervisedRole> watched = state.role(role);
    return watched.isPresent()
        ? step.apply(state, watched.get())
        : Step.refuse(state, SupervisorRefusal.UNKNOWN_ROLE);
  }

  private static Step<SupervisorState, SupervisorEffect> found(
      SupervisorState state, SupervisedRole role, SupervisorEvent.Found found) {
    if (role.phase() != RolePhase.SOUGHT) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    return Step.to(
        state.with(role.starting(found.pid(), state.awake())),
        report(role.name() + " is there already, as process " + found.pid() + ", and is adopted"),
        new SupervisorEffect.Ping(role.name()));
  }

  private static Step<SupervisorState, SupervisorEffect> missed(
      SupervisorState state, SupervisedRole role) {
    if (role.phase() != RolePhase.SOUGHT) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    return switch (state.phase()) {
      case UP, LEAVING ->
          Step.to(
              state.with(role.without(RolePhase.LAUNCHING, state.awake())),
              new SupervisorEffect.Launch(role.name()));
      case STOPPING, ABANDONED, ENDED ->
          Step.to(state.with(role.without(RolePhase.DOWN, state.awake())));
    };
  }

  private static Step<SupervisorState, SupervisorEffect> launched(
      SupervisorState state, SupervisedRole role, SupervisorEvent.Launched launched) {
    if (role.phase() != RolePhase.LAUNCHING) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    return Step.to(
        state.with(role.starting(launched.pid(), state.awake())),
        new SupervisorEffect.Ping(role.name()));
  }

  private static Step<SupervisorState, SupervisorEffect> launchFailed(
      SupervisorState state, SupervisedRole role, SupervisorEvent.LaunchFailed failed) {
    if (role.phase() != RolePhase.LAUNCHING) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    SupervisorEffect report = alarm(role.name() + " can't be started: " + failed.reason());
    return NodeLifecycle.lost(state, role, true, report);
  }

  private static Step<SupervisorState, SupervisorEffect> ponged(
      SupervisorState state, SupervisedRole role, SupervisorEvent.Ponged ponged) {
    if (ponged.pid() != role.pid()) {
      return Step.refuse(state, SupervisorRefusal.OTHER_PROCESS);
    }
    if (role.phase() != RolePhase.STARTING && role.phase() != RolePhase.RUNNING) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    SupervisorState heard =
        state
            .with(role.answered(ponged.build(), state.awake()))
            .with(state.watchdog().answered(role.name(), state.clock()));
    boolean mixed = !role.name().equals(MESSAGING) && !ponged.build().equals(state.build());
    if (state.phase() == NodePhase.UP && mixed) {
      return NodeLifecycle.renew(
          heard,
          alarm(
              role.name()
                  + " is of build "
                  + ponged.build()
                  + ", this supervisor of build "
                  + state.build()
                  + ": all roles are restarted in order"));
    }
    return role.phase() == RolePhase.STARTING
        ? Step.to(heard, report(role.name() + " runs as process " + role.pid()))
        : Step.to(heard);
  }

  private static Step<SupervisorState, SupervisorEffect> exited(
      SupervisorState before, SupervisedRole role, SupervisorEvent.Exited exited) {
    if (!role.phase().hasProcess() || exited.pid() != role.pid()) {
      return Step.refuse(before, SupervisorRefusal.OTHER_PROCESS);
    }
    SupervisorState state = before.withInstalled(exited.installed());
    String what = role.name() + " (process " + role.pid() + ") ended: " + exited.end().how();
    return switch (state.phase()) {
      case STOPPING, ABANDONED, ENDED ->
          Step.to(state.with(role.without(RolePhase.DOWN, state.awake())), report(what));
      case UP, LEAVING -> {
        if (exited.end().misconfigured()) {
          yield NodeLifecycle.misconfigured(state, role, what);
        }
        boolean ranLong =
            role.phase() == RolePhase.RUNNING
                && state.awake() - role.since() >= SupervisorLimits.MINUTE;
        yield exited.installed().equals(state.build())
            ? NodeLifecycle.lost(
                WatchdogFeedingRules.crashed(state, role), role, !ranLong, alarm(what))
            : replaced(state, role, what);
      }
    };
  }

  private static Step<SupervisorState, SupervisorEffect> replaced(
      SupervisorState state, SupervisedRole role, String what) {
    SupervisorState without = state.with(role.without(RolePhase.DOWN, state.awake()));
    SupervisorEffect alarm =
        alarm(
            what
                + "; build "
                + state.installed()
                + " is installed now, so it is not started beside roles of build "
                + state.build()
                + ": all roles are restarted in order");
    // Moving resources away needs all roles. So if the executor has ended, or the node was already
    // moving its resources away, just stop the remaining roles.
    return state.phase() == NodePhase.LEAVING || role.name().equals(EXECUTOR)
        ? Step.to(
            without.ending(NodePhase.STOPPING, state.ending().orElse(NodeStopReason.NEW_BUILD), 0),
            alarm)
        : NodeLifecycle.renew(without, alarm);
  }

  private static Step<SupervisorState, SupervisorEffect> stopAsked(
      SupervisorState state, SupervisorEvent.StopAsked asked) {
    if (state.phase() == NodePhase.STOPPING && NodeLifecycle.isRenewing(state)) {
      return Step.to(
          state.ending(NodePhase.STOPPING, NodeStopReason.STOP, 0),
          alarm("the node stops while its roles are replaced; its resources are not stopped"));
    }
    if (state.phase() == NodePhase.ABANDONED && state.stopAt() > state.awake()) {
      return Step.to(state.ending(NodePhase.ABANDONED, NodeStopReason.GIVE_UP, 0));
    }
    return switch (state.phase()) {
      case UP, LEAVING -> {
        SupervisorEffect report = report("the node stops");
        yield asked.leaveFirst()
            ? NodeLifecycle.leave(state, NodeStopReason.STOP, report)
            : Step.to(state.ending(NodePhase.STOPPING, NodeStopReason.STOP, 0), report);
      }
      case STOPPING, ABANDONED, ENDED -> Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    };
  }

  private static Step<SupervisorState, SupervisorEffect> leaveEnded(
      SupervisorState state, SupervisorEvent.LeaveEnded ended) {
    if (state.phase() != NodePhase.LEAVING || !state.leaveAsked()) {
      return Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    }
    if (ended.left()) {
      return Step.to(
          state
              .withLeaveAsked(false)
              .withPhase(NodePhase.STOPPING)
              .with(state.watchdog().settled(false)),
          report("nothing runs on this node any more"));
    }
    return Step.to(
        state.withLeaveAsked(false), alarm("the controller did not leave: " + ended.reason()));
  }

  private static Step<SupervisorState, SupervisorEffect> finished(
      SupervisorState state, SupervisedRole role, SupervisorEvent.Finished finished) {
    if (finished.pid() != role.pid()) {
      return Step.refuse(state, SupervisorRefusal.OTHER_PROCESS);
    }
    return role.phase() == RolePhase.FINISHING
        ? NodeLifecycle.terminate(state, role)
        : Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
  }

  private static Step<SupervisorState, SupervisorEffect> fencedAlive(
      SupervisorState state, SupervisorEvent.FencedAlive fenced) {
    return switch (state.phase()) {
      case UP, LEAVING, STOPPING -> {
        SupervisorEffect alarm =
            alarm(
                fenced.reason()
                    + ", but it runs: all its resources and daemons end at once; see why it was"
                    + " fenced, and why that had no effect, before you start it again");
        SupervisorState ending = state.ending(NodePhase.ABANDONED, NodeStopReason.FENCED, 0);
        yield fenced.panic()
            ? Step.to(ending, new SupervisorEffect.RestartMachine(), alarm)
            : Step.to(ending, alarm);
      }
      case ABANDONED, ENDED -> Step.refuse(state, SupervisorRefusal.OUT_OF_PHASE);
    };
  }

  static SupervisorEffect report(String text) {
    return new SupervisorEffect.Report(false, text);
  }

  static SupervisorEffect alarm(String text) {
    return new SupervisorEffect.Report(true, text);
  }
}
