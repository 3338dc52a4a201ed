package io.systole.daemons.health;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Repeats one examination of the machine that may block for ever. It has one thread at most, so
 * that a disk that hangs does not collect threads. Time is counted in looks, so that a process that
 * was paused finds nothing hanging.
 */
final class HealthCheck {

  /** An examination that has not ended by so many looks hangs. */
  static final int PATIENCE = 2;

  private final Examination examination;
  private final Executor thread;
  private Optional<Symptom> symptom = Optional.empty();
  private boolean running;
  private int looks;

  /** Examines the machine once. */
  @FunctionalInterface
  interface Examination {
    Optional<Symptom> run() throws IOException;
  }

  HealthCheck(Examination examination, Executor thread) {
    this.examination = examination;
    this.thread = thread;
  }

  /** Returns the latest result. Begins the next examination unless one is running. */
  synchronized Optional<Symptom> look() {
    if (!running) {
      running = true;
      looks = 0;
      try {
        thread.execute(this::examine);
      } catch (RejectedExecutionException noThread) {
        // That shows nothing about the subject of this check. The next look tries again.
        running = false;
      }
    } else if (++looks >= PATIENCE) {
      symptom = Symptom.red("does not respond");
    }
    return symptom;
  }

  private void examine() {
    try {
      ended(examination.run());
    } catch (IOException e) {
      ended(Symptom.red(String.valueOf(e.getMessage())));
    }
  }

  /** An answer that comes late does not show that it is well again. */
  private synchronized void ended(Optional<Symptom> found) {
    running = false;
    if (looks < PATIENCE) {
      symptom = found;
    }
  }
}
