package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.supervisor.WatchdogFeedingFacts.Device;
import io.systole.daemons.supervisor.WatchdogFeedingFacts.Lease;
import io.systole.daemons.supervisor.WatchdogFeedingFacts.Load;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * Decides when a supervisor feeds the node's watchdog. The peers trust the watchdog to reset a lost
 * node. After a fixed wait they start that node's resources, without proof that the node is down.
 * Spec: {@code WatchdogNode}.
 *
 * <ol>
 *   <li>The device is opened when the executor has answered for the first time. No resource can be
 *       started here earlier. Opening the device also feeds it. So if an earlier supervisor left
 *       the device armed, opening has to wait until feeding is allowed.
 *   <li>The device is never fed again once the cluster fences the node. If the device is not armed
 *       yet, the supervisor arms it, so that even a node without a working executor is reset.
 *   <li>On a node with resources, feeding needs quorum, recent answers of all roles, and a lease. A
 *       lease is the fencer's time-limited permission to feed.
 *   <li>On a node without resources, feeding needs a lease only if the DC could order a start.
 *   <li>An executor that is silent or has crashed counts as holding resources.
 *   <li>The device is disarmed when the supervisor ends and the node holds no resource. Otherwise
 *       the node is reset: nobody would look after its resources.
 *   <li>Only two things show that the node holds no resource: the cluster has let the node leave,
 *       or an executor that refuses further orders has reported no active resource. After any other
 *       answer, the executor could still start a resource.
 * </ol>
 */
final class WatchdogFeedingRules {

  private WatchdogFeedingRules() {}

  /** Takes over a watchdog that an earlier supervisor left armed. Assumes that resources run. */
  static Step<SupervisorState, SupervisorEffect> inherited(SupervisorState state) {
    return Step.to(state.with(state.watchdog().with(Device.INHERITED).inDoubt()));
  }

  /** Records whether the node holds resources. The executor's first report arms the watchdog. */
  static Step<SupervisorState, SupervisorEffect> holdingTold(
      SupervisorState state, SupervisorEvent.HoldingTold told) {
    if (state.watchdog().load().settled() && state.phase() != NodePhase.UP) {
      return Step.to(state);
    }
    return armedIfStopped(
        state, state.watchdog().with(new Load(told.holding(), told.asked(), false)));
  }

  private static Step<SupervisorState, SupervisorEffect> armedIfStopped(
      SupervisorState state, WatchdogFeedingFacts watchdog) {
    boolean arms =
        watchdog.timeout() > 0
            && watchdog.device() == Device.STOPPED
            && state.phase() == NodePhase.UP;
    return arms
        ? Step.to(state.with(watchdog.with(Device.ARMED)), arm(watchdog))
        : Step.to(state.with(watchdog));
  }

  /** Records the fencer's lease for feeding the watchdog. A late reply never shortens the lease. */
  static Step<SupervisorState, SupervisorEffect> leaseTold(
      SupervisorState state, SupervisorEvent.LeaseTold told) {
    Lease before = state.watchdog().lease();
    Lease lease =
        new Lease(
            Math.max(before.until(), told.lease().until()),
            before.revoked() || told.lease().revoked());
    WatchdogFeedingFacts watchdog = state.watchdog().with(lease);
    return lease.revoked() ? armedIfStopped(state, watchdog) : Step.to(state.with(watchdog));
  }

  /**
   * Assumes that resources are active after a crash of the executor, which may have started one
   * since its last answer. This applies only while the DC can send orders to this node.
   */
  static SupervisorState crashed(SupervisorState state, SupervisedRole role) {
    return role.name().equals(SupervisorMachine.EXECUTOR) && takesOrders(state)
        ? state.with(state.watchdog().inDoubt())
        : state;
  }

  /** Stops all roles if the watchdog fails, since the peers count on a reset that cannot come. */
  static Step<SupervisorState, SupervisorEffect> failed(
      SupervisorState state, SupervisorEvent.WatchdogFailed failed) {
    SupervisorState without = state.with(state.watchdog().with(Device.STOPPED));
    SupervisorEffect alarm = SupervisorMachine.alarm(failed.reason());
    return switch (state.phase()) {
      case UP, LEAVING ->
          Step.to(without.ending(NodePhase.ABANDONED, NodeStopReason.MISCONFIGURED, 0), alarm);
      case STOPPING, ABANDONED, ENDED -> Step.to(without, alarm);
    };
  }

  /** Feeds the watchdog after a tick, if the rules allow it. Spec: {@code WatchdogNode!Looked}. */
  static Step<SupervisorState, SupervisorEffect> feed(
      Step<SupervisorState, SupervisorEffect> tick) {
    SupervisorState before = tick.state();
    if (before.watchdog().device() == Device.STOPPED) {
      return tick;
    }
    WatchdogFeedingFacts watchdog =
        executorIsSilent(before) ? before.watchdog().inDoubt() : before.watchdog();
    Optional<UnfedWatchdogReason> starved = starvation(before.with(watchdog));
    ImmutableList.Builder<SupervisorEffect> effects = ImmutableList.builder();
    effects.addAll(tick.effects());
    if (starved.isEmpty()) {
      if (!watchdog.armed()) {
        effects.addAll(arm(watchdog));
      }
      effects.add(new SupervisorEffect.FeedWatchdog());
      watchdog = watchdog.with(Device.ARMED);
    }
    if (!starved.equals(watchdog.starved())) {
      effects.add(
          starved
              .map(why -> SupervisorMachine.alarm("the watchdog is not fed: " + why.reason()))
              .orElse(SupervisorMachine.report("the watchdog is fed again")));
    }
    return Step.to(before.with(watchdog.starved(starved)), effects.build());
  }

  private static Optional<UnfedWatchdogReason> starvation(SupervisorState state) {
    WatchdogFeedingFacts watchdog = state.watchdog();
    if (watchdog.lease().revoked()) {
      return Optional.of(UnfedWatchdogReason.FENCED);
    }
    if (watchdog.holding() && !watchdog.quorate()) {
      return Optional.of(UnfedWatchdogReason.NO_QUORUM);
    }
    if ((watchdog.holding() || takesOrders(state)) && state.clock() > watchdog.lease().until()) {
      return Optional.of(UnfedWatchdogReason.NO_SIGN_OF_LIFE);
    }
    boolean allAnswer =
        state.roles().stream().allMatch(role -> watchdog.hears(role.name(), state.clock()));
    return watchdog.holding() && !allAnswer
        ? Optional.of(UnfedWatchdogReason.SILENT_ROLE)
        : Optional.empty();
  }

  /** Whether the DC could order a start here: the node has quorum, and its controller runs. */
  private static boolean takesOrders(SupervisorState state) {
    return state.watchdog().quorate()
        && state
            .role(SupervisorMachine.CONTROLLER)
            .filter(role -> role.phase() == RolePhase.RUNNING || role.phase() == RolePhase.STUCK)
            .isPresent();
  }

  /** Whether the executor's report is overdue. The executor may have started a resource since. */
  private static boolean executorIsSilent(SupervisorState state) {
    WatchdogFeedingFacts watchdog = state.watchdog();
    return !watchdog.load().settled()
        && !watchdog.isRecent(watchdog.load().asked(), state.clock())
        && state
            .role(SupervisorMachine.EXECUTOR)
            .filter(role ->
                switch (role.phase()) {
                  case RUNNING, STUCK, KILLED -> true;
                  case DOWN, SOUGHT, LAUNCHING, STARTING, FINISHING, STOPPING, RESTING -> false;
                })
            .isPresent();
  }

  /**
   * Whether this role is an executor that must be asked to refuse orders before it is stopped.
   * Disarming the watchdog requires that no resource runs, and another order could still start a
   * resource. A hung executor is not asked. Spec: {@code SupervisorNode!AwaitsClosing}.
   */
  static boolean awaitsClosing(SupervisorState state, SupervisedRole role) {
    WatchdogFeedingFacts watchdog = state.watchdog();
    return role.name().equals(SupervisorMachine.EXECUTOR)
        && role.phase() == RolePhase.RUNNING
        && isUnsettled(watchdog)
        && !watchdog.holding();
  }

  /**
   * Asks the executor to refuse further orders, but only once the controller is down. A running
   * controller could make the executor accept orders again, or report refused orders as failures.
   */
  static ImmutableList<SupervisorEffect> close(SupervisorState state) {
    return state.role(SupervisorMachine.CONTROLLER).stream()
            .allMatch(role -> role.phase() == RolePhase.DOWN)
        ? ImmutableList.of(new SupervisorEffect.CloseExecutor())
        : ImmutableList.of();
  }

  /** Assumes that resources are active if the executor ends or hangs without a final report. */
  static SupervisorState doubtedIfLost(SupervisorState state) {
    boolean lost =
        state.role(SupervisorMachine.EXECUTOR).stream()
            .anyMatch(role -> role.phase() != RolePhase.RUNNING);
    return lost && isUnsettled(state.watchdog()) ? state.with(state.watchdog().inDoubt()) : state;
  }

  /** Whether the watchdog is armed, resources can still start, and the node is not being fenced. */
  private static boolean isUnsettled(WatchdogFeedingFacts watchdog) {
    return watchdog.device() != Device.STOPPED
        && !watchdog.load().settled()
        && !watchdog.lease().revoked();
  }

  /**
   * Ends the supervisor. Disarms the watchdog unless the node may hold resources or is being
   * fenced. Spec: {@code WatchdogNode!Stopped}.
   */
  static Step<SupervisorState, SupervisorEffect> end(SupervisorState state, NodeStopReason why) {
    SupervisorState ended = state.withPhase(NodePhase.ENDED);
    WatchdogFeedingFacts watchdog = state.watchdog();
    SupervisorEffect end = new SupervisorEffect.End(why);
    if (watchdog.device() == Device.STOPPED) {
      return Step.to(ended, end);
    }
    if (watchdog.holding() || watchdog.lease().revoked()) {
      String reason =
          watchdog.holding() ? "resources may still run here" : UnfedWatchdogReason.FENCED.reason();
      return Step.to(
          ended,
          SupervisorMachine.alarm(reason + ", so the watchdog is left to reset this node"),
          end);
    }
    ImmutableList.Builder<SupervisorEffect> effects = ImmutableList.builder();
    if (!watchdog.armed()) {
      effects.add(new SupervisorEffect.ArmWatchdog(watchdog.timeout()));
    }
    return Step.to(
        ended.with(watchdog.with(Device.STOPPED)),
        effects.add(new SupervisorEffect.DisarmWatchdog(), end).build());
  }

  private static ImmutableList<SupervisorEffect> arm(WatchdogFeedingFacts watchdog) {
    return ImmutableList.of(
        new SupervisorEffect.ArmWatchdog(watchdog.timeout()),
        SupervisorMachine.report(
            "the watchdog resets this node when it is not fed for " + watchdog.timeout() + " ms"));
  }
}
