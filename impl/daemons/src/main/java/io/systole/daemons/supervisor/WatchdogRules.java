package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Step;

/**
 * When a supervisor feeds the node's watchdog. The node's peers count on it: some time after they
 * have lost a node they start its resources, without any sign that it is down.
 *
 * <ol>
 *   <li>The device is opened when the executor has answered for the first time. Before that no
 *       resource can be started here. A device that an earlier supervisor has left armed runs on,
 *       and resets a node whose daemons do not come back.
 *   <li>It is fed while the node holds no resource.
 *   <li>It is fed while the view is quorate and every role has answered lately.
 *   <li>What an executor holds that does not answer is not known, so it counts as holding.
 *   <li>It is disarmed when the supervisor ends and the node holds no resource. Otherwise the node
 *       is reset: nobody would look after what it runs.
 * </ol>
 */
final class WatchdogRules {

  private WatchdogRules() {}

  /** The executor has told whether the node holds resources. */
  static Step<SupervisorState, SupervisorEffect> holdingTold(
      SupervisorState state, SupervisorEvent.HoldingTold told) {
    NodeWatchdog watchdog = state.watchdog().holding(told.holding());
    boolean arms = watchdog.timeout() > 0 && !watchdog.armed() && state.phase() == NodePhase.UP;
    return arms
        ? Step.to(
            state.with(watchdog.armed(true)),
            new SupervisorEffect.ArmWatchdog(watchdog.timeout()),
            SupervisorMachine.report(
                "the watchdog resets this node when it is not fed for "
                    + watchdog.timeout()
                    + " ms"))
        : Step.to(state.with(watchdog));
  }

  /** The device can't be used: its node would be trusted to end, and would not. */
  static Step<SupervisorState, SupervisorEffect> failed(
      SupervisorState state, SupervisorEvent.WatchdogFailed failed) {
    SupervisorState without = state.with(state.watchdog().armed(false));
    SupervisorEffect alarm = SupervisorMachine.alarm(failed.reason());
    return switch (state.phase()) {
      case UP, LEAVING ->
          Step.to(without.ending(NodePhase.ABANDONED, Ending.MISCONFIGURED, 0), alarm);
      case STOPPING, ABANDONED, ENDED -> Step.to(without, alarm);
    };
  }

  /** Feeds the device, if this is deserved at the end of a tick. */
  static Step<SupervisorState, SupervisorEffect> feed(
      Step<SupervisorState, SupervisorEffect> tick) {
    SupervisorState state = tick.state();
    if (!state.watchdog().armed()) {
      return tick;
    }
    if (executorIsSilent(state)) {
      state = state.with(state.watchdog().holding(true));
    }
    return isSafe(state)
        ? Step.to(
            state, SupervisorMachine.plus(tick.effects(), new SupervisorEffect.FeedWatchdog()))
        : Step.to(state, tick.effects());
  }

  private static boolean isSafe(SupervisorState state) {
    NodeWatchdog watchdog = state.watchdog();
    return !watchdog.holding()
        || (watchdog.quorate()
            && state.roles().stream().allMatch(role -> watchdog.hears(role.name(), state.clock())));
  }

  /** An executor that ends in order, or that has not begun, starts nothing. */
  private static boolean executorIsSilent(SupervisorState state) {
    return state
        .role(SupervisorMachine.EXECUTOR)
        .filter(role ->
            switch (role.phase()) {
              case RUNNING, STUCK, KILLED -> state.phase() != NodePhase.STOPPING;
              case DOWN, SOUGHT, LAUNCHING, STARTING, FINISHING, STOPPING, RESTING -> false;
            })
        .filter(role -> !state.watchdog().hears(role.name(), state.clock()))
        .isPresent();
  }

  /** All processes have ended, and so does the supervisor. */
  static Step<SupervisorState, SupervisorEffect> end(SupervisorState state, Ending why) {
    SupervisorState ended = state.withPhase(NodePhase.ENDED);
    ImmutableList.Builder<SupervisorEffect> effects = ImmutableList.builder();
    if (state.watchdog().armed() && !state.watchdog().holding()) {
      ended = ended.with(state.watchdog().armed(false));
      effects.add(new SupervisorEffect.DisarmWatchdog());
    } else if (state.watchdog().armed()) {
      effects.add(
          SupervisorMachine.alarm(
              "resources may still run here, so the watchdog is left to reset this node"));
    }
    return Step.to(ended, effects.add(new SupervisorEffect.End(why)).build());
  }
}
