package io.systole.simulation;

import io.systole.daemons.supervisor.OperatingSystem;
import io.systole.simulation.engine.VirtualTime;
import java.time.Duration;

/**
 * A watchdog as Linux has it: an open and a close without the magic character feed it too. It also
 * counts while its node is paused or without power.
 */
final class SimulatedWatchdog implements OperatingSystem.Watchdog {

  private final VirtualTime time;
  private final Duration timeout;
  private final Runnable reset;
  private Duration deadline = Duration.ZERO;
  private boolean counting;
  private boolean open;
  private boolean timerRuns;

  SimulatedWatchdog(VirtualTime time, Duration timeout, Runnable reset) {
    this.time = time;
    this.timeout = timeout;
    this.reset = reset;
  }

  boolean counts() {
    return counting;
  }

  @Override
  public boolean isInherited() {
    return counts();
  }

  @Override
  public void arm() {
    open = true;
    counting = true;
    feed();
  }

  @Override
  public void feed() {
    if (open) {
      deadline = time.now().plus(timeout);
      startTimer();
    }
  }

  @Override
  public void disarm() {
    counting &= !open;
    open = false;
  }

  /** The kernel closes the device of a process that has ended. */
  void ownerDied() {
    feed();
    open = false;
  }

  void booted() {
    counting = false;
    open = false;
  }

  private void startTimer() {
    if (!timerRuns) {
      timerRuns = true;
      time.after(deadline.minus(time.now()), this::timerEnded);
    }
  }

  private void timerEnded() {
    timerRuns = false;
    if (counting && time.now().compareTo(deadline) < 0) {
      startTimer();
    } else if (counting) {
      counting = false;
      reset.run();
    }
  }
}
