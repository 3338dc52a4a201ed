package io.systole.testing.roles;

import com.google.common.base.Stopwatch;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/** The one limit for every wait of a test. The limit only ends a hang. */
public final class Timeouts {

  /** Far above any wait on a very busy machine. For JUnit's annotation. */
  public static final long HANG_SECONDS = 300;

  /** Mutation tests expect hangs, and shorten the limit with {@code systole.test.patience}. */
  public static final Duration HANG =
      Duration.ofSeconds(Long.getLong("systole.test.patience", HANG_SECONDS));

  private Timeouts() {}

  /** Waits for the result of a future. */
  public static <T> T await(Future<T> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(HANG.toSeconds(), TimeUnit.SECONDS);
  }

  /** Repeats a question until the answer is as wanted. For a state that no event announces. */
  public static <T, E extends Exception> T until(Question<T, E> question, Predicate<T> wanted)
      throws E {
    Stopwatch watch = Stopwatch.createStarted();
    T answer = question.ask();
    while (!wanted.test(answer)) {
      if (watch.elapsed().compareTo(HANG) > 0) {
        throw new AssertionError("after " + HANG + " the answer is still " + answer);
      }
      Thread.onSpinWait();
      answer = question.ask();
    }
    return answer;
  }

  /** Reads a state. */
  @FunctionalInterface
  public interface Question<T, E extends Exception> {
    T ask() throws E;
  }
}
