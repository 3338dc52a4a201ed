package io.systole.protocol.executor;

import java.util.Optional;

/**
 * A recurring call.
 *
 * @param call the next run, or the current run
 * @param told the result that was reported last; only a different result is reported again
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

  Recurrence after(long failures) {
    return new Recurrence(call.withFailures(failures), told);
  }
}
