package io.systole.daemons.health;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Repeats one examination of the machine, such as a test write, that may block forever. Only one
 * examination runs at a time, so that a hanging disk does not pile up threads. Time is counted in
 * calls of {@code look}, so that a pause of the process is not taken for a hang.
 */
final class RepeatedHealthCheck {

  /** An examination counts as hanging if it still runs after this many calls of {@code look}. */
  static final int PATIENCE = 2;

  private final Examination examination;
  private final Executor thread;
  private Optional<Symptom> symptom = Optional.empty();
  private boolean running;
  private int looks;

  @FunctionalInterface
  interface Examination {
    Optional<Symptom> run() throws IOException;
  }

  RepeatedHealthCheck(Examination examination, Executor thread) {
    this.examination = examination;
    this.thread = thread;
  }

  /** Returns the latest symptom, if any. Begins the next examination unless one is running. */
  synchronized Optional<Symptom> look() {
    if (!running) {
      running = true;
      looks = 0;
      try {
        thread.execute(this::examine);
      } catch (RejectedExecutionException noThread) {
        // No thread was free to run the check. That is no finding, so try again at the next call.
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

  /** Records the result unless it is late. A hanging check stays red until a run ends in time. */
  private synchronized void ended(Optional<Symptom> found) {
    running = false;
    if (looks < PATIENCE) {
      symptom = found;
    }
  }
}
