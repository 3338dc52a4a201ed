package io.systole.posix;

import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Ends a process that can't go on. A process without one of its threads would stay and do nothing,
 * and nobody would replace it.
 */
public final class Halt {
  private Halt() {}

  /** Ends the process, whatever {@code lastWords} throws. That needs no thread, memory or disk. */
  public static void after(Runnable lastWords, int status) {
    try {
      lastWords.run();
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }

  /**
   * Passes each exception that ends a thread to {@code fatal}. A defect in a virtual thread is only
   * logged: it has served one peer, whose input must not end the process.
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
