package io.systole.testing.seeds;

import com.google.common.base.Splitter;
import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Checks a law on one drawn case per seed, and shrinks the first case that breaks it. The failure
 * has the command that repeats the shrunk case: {@code -Dsystole.case=SEED:DRAWS} keeps only these
 * draws of the seed, as in {@code 17:0-3,8}.
 */
public final class Cases {

  private static final String PROPERTY = "systole.case";
  private static final int ATTEMPTS = 300;

  /** A shrunk case may draw so much more often than the whole one. */
  private static final int SPARE_DRAWS = 100_000;

  private Cases() {}

  /** Draws an input and checks it. The same draws must give the same result. */
  @FunctionalInterface
  public interface Law {
    void check(Random random) throws Exception;
  }

  /** Checks the cases of {@link Seeds#range}, or only the case that the property names. */
  public static void check(int usual, int all, Law law) {
    String only = System.getProperty(PROPERTY, "");
    if (only.isEmpty()) {
      check(Seeds.range(usual, all), law);
    } else {
      repeat(only, law);
    }
  }

  /** Checks the cases of some seeds. */
  public static void check(LongStream seeds, Law law) {
    for (long seed : seeds.toArray()) {
      Choices whole = new Choices(seed, _ -> true, Integer.MAX_VALUE);
      Optional<Throwable> failure = failure(law, whole);
      if (failure.isPresent()) {
        throw shrunk(law, seed, whole.drawn(), failure.get());
      }
    }
  }

  /** Checks the one case {@code SEED:DRAWS}. */
  public static void repeat(String name, Law law) {
    List<String> parts = Splitter.on(':').splitToList(name);
    RangeSet<Integer> kept = TreeRangeSet.create();
    for (String range : Splitter.on(',').omitEmptyStrings().split(parts.get(1))) {
      List<Integer> ends = Splitter.on('-').splitToStream(range).map(Integer::valueOf).toList();
      kept.add(Range.closed(ends.getFirst(), ends.getLast()));
    }
    Choices choices = new Choices(Long.parseLong(parts.get(0)), kept::contains, Integer.MAX_VALUE);
    Optional<Throwable> failure = failure(law, choices);
    if (failure.isPresent()) {
      throw finding(name, failure.get());
    }
  }

  private static AssertionError shrunk(Law law, long seed, int draws, Throwable first) {
    ImmutableList<Integer> kept =
        new Shrinker<Integer>(
                some -> same(first, law, keeping(seed, some, draws)).isPresent(), ATTEMPTS)
            .shrink(ContiguousSet.closedOpen(0, draws).asList());
    return finding(
        seed + ":" + text(ranges(kept)),
        same(first, law, keeping(seed, kept, draws)).orElse(first));
  }

  private static Choices keeping(long seed, List<Integer> kept, int draws) {
    return new Choices(seed, ranges(kept)::contains, draws + SPARE_DRAWS);
  }

  /** The failure of a case, if it has the class and the place of the first one. */
  private static Optional<Throwable> same(Throwable first, Law law, Choices choices) {
    return failure(law, choices)
        .filter(other -> other.getClass() == first.getClass() && place(other).equals(place(first)));
  }

  private static Optional<Throwable> failure(Law law, Choices choices) {
    try {
      law.check(choices);
      return Optional.empty();
    } catch (Exception | AssertionError | StackOverflowError | OutOfMemoryError e) {
      return Optional.of(e);
    }
  }

  /** A stack overflows at any line of a recursion, so that error has no place. */
  private static Optional<StackTraceElement> place(Throwable failure) {
    return Arrays.stream(failure.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.systole."))
        .findFirst()
        .filter(_ -> !(failure instanceof StackOverflowError));
  }

  private static RangeSet<Integer> ranges(List<Integer> numbers) {
    RangeSet<Integer> ranges = TreeRangeSet.create();
    numbers.forEach(number -> ranges.add(Range.closedOpen(number, number + 1)));
    return ranges;
  }

  private static String text(RangeSet<Integer> ranges) {
    return ranges.asRanges().stream()
        .map(range -> {
          int last = range.upperEndpoint() - 1;
          return range.lowerEndpoint() + (last == range.lowerEndpoint() ? "" : "-" + last);
        })
        .collect(Collectors.joining(","));
  }

  private static AssertionError finding(String name, Throwable failure) {
    return new AssertionError(again("-D" + PROPERTY + "=" + name) + "\n" + failure, failure);
  }

  /** The command that repeats the running test with some properties. {@code ci/fuzz} reads it. */
  public static String again(String properties) {
    return "again: ci/test-one " + test() + " " + properties;
  }

  /** The test method that runs: the outermost method of a test class on the stack. */
  private static String test() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .filter(frame -> frame.getClassName().matches("io[.]systole[.].*Test"))
                .reduce((_, outer) -> outer))
        .map(frame -> frame.getClassName().replaceAll(".*[.]", "") + "#" + frame.getMethodName())
        .orElseThrow();
  }
}
