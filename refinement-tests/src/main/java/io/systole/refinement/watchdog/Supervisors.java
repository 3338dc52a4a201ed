package io.systole.refinement.watchdog;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.supervisor.RoleProcessExit;
import io.systole.daemons.supervisor.SupervisorEffect;
import io.systole.daemons.supervisor.SupervisorEvent;
import io.systole.daemons.supervisor.SupervisorLimits;
import io.systole.daemons.supervisor.SupervisorMachine;
import io.systole.daemons.supervisor.SupervisorState;
import java.util.Optional;

/** The machine of the target's supervisor, with the device as Linux implements it. */
final class Supervisors {

  private static final ImmutableList<String> ROLES = ImmutableList.of("executor", "controller");
  private static final String BUILD = "build";
  private static final long NEVER = Long.MAX_VALUE / 4;

  private final SupervisorMachine machine = new SupervisorMachine();
  private final long timeoutTicks;

  Supervisors(long timeoutTicks) {
    this.timeoutTicks = timeoutTicks;
  }

  /** A supervisor adopts the roles. Their answers are as old as can be. */
  void start(WatchdogWorld world) {
    SupervisorLimits limits =
        new SupervisorLimits(
            1, NEVER, NEVER, NEVER, NEVER, 1, timeoutTicks * WatchdogWorld.TICK, 0);
    world.supervisor = Optional.of(SupervisorState.initial(limits, BUILD, ROLES));
    step(
        world,
        world.marked ? new SupervisorEvent.WatchdogInherited(1) : new SupervisorEvent.Began(1));
    for (String role : ROLES) {
      step(world, new SupervisorEvent.Found(role, pid(role), 1));
      step(world, new SupervisorEvent.Ponged(role, pid(role), BUILD, 1));
    }
  }

  void answer(WatchdogWorld world) {
    ROLES.forEach(
        role -> step(world, new SupervisorEvent.Ponged(role, pid(role), BUILD, world.now)));
    boolean quorate = !world.engine.equals(WatchdogWorld.INQUORATE);
    step(world, new SupervisorEvent.QuorumTold(quorate, world.now));
    step(world, new SupervisorEvent.HoldingTold(world.runs, world.now, world.now));
  }

  void stop(WatchdogWorld world, boolean nowayout) {
    step(world, new SupervisorEvent.StopAsked(true, world.now));
    step(world, new SupervisorEvent.LeaveEnded(true, "", world.now));
    RoleProcessExit end = new RoleProcessExit("it has ended", false);
    for (String role : ROLES.reverse()) {
      step(world, new SupervisorEvent.Exited(role, pid(role), BUILD, end, world.now));
    }
    if (nowayout && world.left == 0) {
      world.left = timeoutTicks;
    }
    exit(world);
  }

  /** The end of the process closes a device that is still open. */
  void exit(WatchdogWorld world) {
    if (world.supervisor.orElseThrow().watchdog().armed()) {
      world.left = timeoutTicks;
    }
    world.supervisor = Optional.empty();
  }

  void step(WatchdogWorld world, SupervisorEvent event) {
    var step = machine.step(world.supervisor.orElseThrow(), event);
    world.supervisor = Optional.of(step.state());
    for (SupervisorEffect effect : step.effects()) {
      if (effect instanceof SupervisorEffect.ArmWatchdog) {
        world.marked = true;
        world.left = timeoutTicks;
      } else if (effect instanceof SupervisorEffect.FeedWatchdog) {
        world.left = timeoutTicks;
      } else if (effect instanceof SupervisorEffect.DisarmWatchdog) {
        world.marked = false;
        world.left = 0;
      }
    }
  }

  private static long pid(String role) {
    return 1L + ROLES.indexOf(role);
  }
}
