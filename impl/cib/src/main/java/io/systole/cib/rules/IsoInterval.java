package io.systole.cib.rules;

import io.systole.cib.values.IsoDuration;
import java.util.Optional;

/** An ISO 8601 interval: two moments, or a moment and a duration before or after it. */
public record IsoInterval(IsoDateTime start, IsoDateTime end) {

  /**
   * Reads an interval such as {@code 2026-01-01/P1M}.
   *
   * @param now the start of an interval that is given only as a duration
   */
  public static Optional<IsoInterval> read(String text, IsoDateTime now) {
    int slash = text.indexOf('/');
    String first = slash < 0 ? text : text.substring(0, slash);
    Optional<IsoDuration> before = IsoDuration.read(first);
    if (slash < 0) {
      return before.flatMap(now::plus).map(end -> new IsoInterval(now, end));
    }
    String second = text.substring(slash + 1);
    Optional<IsoDateTime> end = IsoDateTime.read(second, now.local().toLocalDate());
    if (before.isPresent()) {
      IsoDuration back = before.get().negated();
      return end.flatMap(to -> to.plus(back).map(from -> new IsoInterval(from, to)));
    }
    Optional<IsoDateTime> start = IsoDateTime.read(first, now.local().toLocalDate());
    Optional<IsoDateTime> after =
        IsoDuration.read(second).flatMap(span -> start.flatMap(s -> s.plus(span)));
    return start.flatMap(from -> end.or(() -> after).map(to -> new IsoInterval(from, to)));
  }
}
