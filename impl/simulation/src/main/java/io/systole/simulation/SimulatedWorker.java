package io.systole.simulation;

import io.systole.daemons.runtime.Platform;
import io.systole.simulation.engine.InProcessEngine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs tasks of a simulated process in their order, each after a time that is drawn. */
final class SimulatedWorker implements Platform.Worker {

  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  private final InProcessEngine process;
  private final Supplier<Duration> takes;
  private final BooleanSupplier hangs;
  private final Deque<Runnable> waiting = new ArrayDeque<>();
  private boolean closed;

  SimulatedWorker(InProcessEngine process, Supplier<Duration> takes) {
    this(process, takes, () -> false);
  }

  /**
   * @param hangs whether no task can end at present
   */
  SimulatedWorker(InProcessEngine process, Supplier<Duration> takes, BooleanSupplier hangs) {
    this.hangs = hangs;
    this.process = process;
    this.takes = takes;
  }

  @Override
  public void execute(Runnable task) {
    if (closed) {
      throw new RejectedExecutionException("the worker is closed");
    }
    waiting.add(task);
    if (waiting.size() == 1) {
      process.after(takes.get(), this::next);
    }
  }

  @Override
  public void close() {
    closed = true;
  }

  private void next() {
    if (hangs.getAsBoolean()) {
      process.after(LOOK_AGAIN, this::next);
      return;
    }
    waiting.element().run();
    waiting.remove();
    if (!waiting.isEmpty()) {
      process.after(takes.get(), this::next);
    }
  }
}
