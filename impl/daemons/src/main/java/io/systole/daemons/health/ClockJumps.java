package io.systole.daemons.health;

import java.util.Optional;
import java.util.OptionalLong;

/** Detects jumps of the wall clock by comparing it with a monotonic clock. */
final class ClockJumps {

  private static final long JUMP_MILLIS = 5_000;

  /** For how long after a jump of the clock the node reports it as a symptom. */
  private static final long SHOWN_MILLIS = 600_000;

  private OptionalLong offsetMillis = OptionalLong.empty();
  private Optional<Symptom> last = Optional.empty();
  private long lastMillis;

  Optional<Symptom> at(long wallMillis, long steadyMillis) {
    long offset = wallMillis - steadyMillis;
    long jump = offset - offsetMillis.orElse(offset);
    offsetMillis = OptionalLong.of(offset);
    if (Math.abs(jump) >= JUMP_MILLIS) {
      last =
          Symptom.yellow(
              "jumped " + (jump < 0 ? "back" : "ahead") + " by " + Math.abs(jump) / 1000 + " s");
      lastMillis = steadyMillis;
    }
    return steadyMillis - lastMillis < SHOWN_MILLIS ? last : Optional.empty();
  }
}
