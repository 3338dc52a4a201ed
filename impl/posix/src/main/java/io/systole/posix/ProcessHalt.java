package io.systole.posix;

import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Ends a process that can't go on. Otherwise a process that has lost an essential thread would stay
 * alive without doing any work, and would not be restarted.
 */
public final class ProcessHalt {
  private ProcessHalt() {}

  /**
   * Runs a final task, and then halts the JVM even if the task throws. Halting works even when no
   * thread, memory or disk space is left.
   */
  public static void after(Runnable lastWords, int status) {
    try {
      lastWords.run();
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }

  /**
   * Passes uncaught exceptions to {@code fatal}. A virtual thread's runtime exception or stack
   * overflow is only logged: the thread serves one peer, whose input must not end the process.
   */
  public static void onUncaught(Consumer<Throwable> fatal) {
    Thread.setDefaultUncaughtExceptionHandler((thread, cause) -> {
      if (thread.isVirtual()
          && (cause instanceof RuntimeException || cause instanceof StackOverflowError)) {
        Logger.getLogger("io.systole.threads")
            .log(Level.SEVERE, "the thread " + thread.getName() + " has failed", cause);
      } else {
        fatal.accept(cause);
      }
    });
  }
}
