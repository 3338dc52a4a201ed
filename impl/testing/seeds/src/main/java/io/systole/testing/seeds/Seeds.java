package io.systole.testing.seeds;

import java.util.stream.LongStream;

/** The seeds from which tests draw their values, and the number of values. */
public final class Seeds {

  /** Whether the run has the counts of {@code ci/test all}: {@code -Dsystole.all=true}. */
  public static final boolean ALL = Boolean.getBoolean("systole.all");

  /** The first seed of each test. It is 0, unless {@code ci/fuzz} sets {@code -Dsystole.seed}. */
  public static final long FIRST = Long.getLong("systole.seed", 0);

  private Seeds() {}

  /** Returns {@code all} in {@code ci/test all}, and {@code usual} in any other run. */
  public static int count(int usual, int all) {
    return ALL ? all : usual;
  }

  /** As many consecutive seeds as {@link #count} returns. */
  public static LongStream range(int usual, int all) {
    return LongStream.range(FIRST, FIRST + count(usual, all));
  }
}
