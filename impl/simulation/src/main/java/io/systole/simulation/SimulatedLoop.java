package io.systole.simulation;

import com.google.common.collect.Comparators;
import io.systole.daemons.runtime.EventLoop;
import io.systole.simulation.engine.InProcessEngine;
import java.time.Duration;

/** Gives the event loop of a simulated process its turns, under virtual time. */
final class SimulatedLoop implements EventLoop.Driver {

  /** From one thread to another. */
  private static final Duration HANDOVER = Duration.ofNanos(20_000);

  /** No run lasts as long, and virtual time counts nanoseconds in a long. */
  private static final Duration NEVER = Duration.ofDays(10_000);

  private final InProcessEngine process;
  private final SimulatedDisk disk;
  private boolean inTurn;
  private long commitsWhenPosted;

  SimulatedLoop(InProcessEngine process, SimulatedDisk disk) {
    this.process = process;
    this.disk = disk;
  }

  /** {@link SimulatedDisk#commits} at the moment when the present event was posted. */
  long commitsWhenPosted() {
    return commitsWhenPosted;
  }

  @Override
  public void submit(String what, Runnable turn) {
    var _ = schedule(HANDOVER, what, turn);
  }

  @Override
  public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
    long commits = disk.commits();
    InProcessEngine.Timer timer =
        process.after(
            Comparators.min(delay, NEVER),
            () -> {
              inTurn = true;
              commitsWhenPosted = commits;
              turn.run();
              inTurn = false;
            });
    return timer::cancel;
  }

  @Override
  public boolean isInTurn() {
    return inTurn;
  }

  @Override
  public void stop() {
    // The loop drops its turns, and its process is about to be killed.
  }
}
