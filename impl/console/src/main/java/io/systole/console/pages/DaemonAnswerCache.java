package io.systole.console.pages;

import io.systole.admin.AdminException;
import org.jspecify.annotations.Nullable;

/** Caches an answer of the daemons, so that several open pages share one request for it. */
final class DaemonAnswerCache<T> {
  @FunctionalInterface
  interface Question<T> {
    T ask() throws AdminException;
  }

  private @Nullable T answer;
  private @Nullable AdminException failure;

  /** Caches the first answer or failure, so that only one page waits for a hung daemon. */
  synchronized T get(Question<T> question) throws AdminException {
    if (failure != null) {
      throw failure;
    }
    if (answer == null) {
      try {
        answer = question.ask();
      } catch (AdminException e) {
        failure = e;
        throw e;
      }
    }
    return answer;
  }
}
