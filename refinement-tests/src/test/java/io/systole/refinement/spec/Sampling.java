package io.systole.refinement.spec;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The size of a run: {@code -Dsystole.all=true} is complete, any other run is a sample. */
public final class Sampling {

  /** Whether everything runs, with the full counts and without stored results. */
  public static final boolean ALL = Boolean.getBoolean("systole.all");

  /** Chooses all sampled work. */
  public static final long SEED = Long.getLong("systole.seed", 0);

  private static final int SHARE = 6;

  private Sampling() {}

  /** One of the numbers from 0 to {@code count - 1}. */
  public static int oneOf(int count) {
    return new SplittableRandom(SEED).nextInt(count);
  }

  /** The numbers from 0 to {@code count - 1}, beginning with one that the seed chooses. */
  public static List<Integer> rotated(int count) {
    int first = ALL ? 0 : oneOf(count);
    return IntStream.range(0, count).mapToObj(i -> (first + i) % count).toList();
  }

  /**
   * How many of {@code count} random runs are made at least. A mutation test makes all.
   *
   * @param property that sets the count; if it is given, all runs are made
   */
  public static int atLeast(int count, String property) {
    boolean all = ALL || !GraphCheck.KEPT.isEmpty() || System.getProperty(property) != null;
    return all ? count : Math.ceilDiv(count, SHARE);
  }

  /** Reports that only {@code done} of {@code count} things ran, unless all did. */
  public static void report(int done, int count, String things) {
    if (done < count) {
      report((count - done) + " of " + count + " " + things + " were left out");
    }
  }

  /** Prints the line that states what a test has left out. */
  public static void report(String leftOut) {
    System.out.println("SAMPLED: " + leftOut + " (systole.seed=" + SEED + ")");
  }
}
