package io.systole.protocol.executor;

import java.util.Optional;

/**
 * A call that is repeated.
 *
 * @param call its next run, or the one under way
 * @param told the result that was reported last; only a different one is reported again
 */
public record Recurrence(Call call, Optional<Outcome> told) {

  static Recurrence first(Call call) {
    return new Recurrence(call, Optional.empty());
  }

  boolean isNews(Outcome outcome) {
    return told.isEmpty() || !told.get().isSameResult(outcome);
  }

  Recurrence told(Outcome outcome) {
    return new Recurrence(call.repeated(), Optional.of(outcome));
  }

  /** The same after so many tolerated failures in a row. */
  Recurrence after(long failures) {
    return new Recurrence(call.withFailures(failures), told);
  }
}
