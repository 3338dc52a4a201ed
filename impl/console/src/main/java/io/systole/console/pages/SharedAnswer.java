package io.systole.console.pages;

import io.systole.admin.AdminException;
import org.jspecify.annotations.Nullable;

/** A cached answer of the daemons that several open pages need. Only the first page asks. */
final class SharedAnswer<T> {
  @FunctionalInterface
  interface Question<T> {
    T ask() throws AdminException;
  }

  private @Nullable T answer;
  private @Nullable AdminException failure;

  /** A failure is cached too, so that the pages do not each wait for a daemon that hangs. */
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
