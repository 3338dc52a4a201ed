package io.systole.protocol.executor;

import java.util.Optional;

/**
 * A recurring call.
 *
 * @param call the next run, or the current run
 * @param told the result that was reported last; only a different result is reported again
 */
public record RecurringCall(Call call, Optional<Outcome> told) {

  static RecurringCall first(Call call) {
    return new RecurringCall(call, Optional.empty());
  }

  boolean isNews(Outcome outcome) {
    return told.isEmpty() || !told.get().isSameResult(outcome);
  }

  RecurringCall told(Outcome outcome) {
    return new RecurringCall(call.repeated(), Optional.of(outcome));
  }

  RecurringCall after(long failures) {
    return new RecurringCall(call.withFailures(failures), told);
  }
}
