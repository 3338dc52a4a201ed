package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Trace;
import io.systole.simulation.calls.Finding;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The modes of {@code ci/simulate} in which operations are slow. */
public final class SlowOperations {

  private static final String USAGE =
      """
      usage: ci/simulate sweep [FIRST_SCENARIO [SCENARIOS [PATTERN]]]
             ci/simulate sample [PLAYS_PER_SCENARIO [SEED]]
             ci/simulate slow [FAULTS [FIRST_SEED]]
             ci/simulate play SCENARIO/STEP/MOMENT/EVENT [DETAIL...]
             ci/simulate storm SEED [DETAIL...]
             ci/simulate hostile [FAULTS [FIRST_SEED]]
             ci/simulate damage SEED [DETAIL...]
             ci/simulate survivors [SEEDS [FIRST_SEED]]
             ci/simulate outages SEED
      DETAIL is preparation, logs, steps or cib.\
      """;

  /** Storms that end before their first fault must not keep a campaign going. */
  private static final int MIN_FAULTS_PER_STORM = 5;

  private final List<String> arguments;
  private final Tally tally = new Tally();

  private SlowOperations(List<String> arguments) {
    this.arguments = arguments;
  }

  /** Ends with 1 if there are findings, and with 2 if the arguments are wrong. */
  public static void main(String[] arguments) {
    try {
      System.exit(new SlowOperations(List.of(arguments)).run() ? 0 : 1);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\n" + USAGE);
      System.exit(2);
    }
  }

  private boolean run() {
    return switch (word(0, "")) {
      case "sweep" -> sweep(number(1, 0), number(2, Sweep.SCENARIOS), Pattern.compile(word(3, "")));
      case "sample" -> {
        playAll(Sweep.sample(Integer.parseInt(word(1, "10")), number(2, 0)));
        yield finish();
      }
      case "slow" -> storms(number(1, 100_000), seed -> new SlowStorm(seed).run(ImmutableSet.of()));
      case "hostile" ->
          storms(number(1, 20_000), seed -> new HostileStorm(seed).run(ImmutableSet.of()));
      case "damage" -> show(new HostileStorm(number(1, 0)).run(details()));
      case "play" -> show(Play.parse(word(1, "")).run(details()));
      case "storm" -> show(new SlowStorm(number(1, 0)).run(details()));
      case "survivors" -> {
        runAll(index -> index < number(1, 700), index -> new Outages(number(2, 0) + index).run());
        yield finish();
      }
      case "outages" -> show(new Outages(number(1, 0)).run());
      default -> throw new IllegalArgumentException("unknown mode '" + word(0, "") + "'");
    };
  }

  private boolean sweep(long first, long scenarios, Pattern wanted) {
    int played = 0;
    for (long seed = first; seed < first + scenarios; seed++) {
      List<Play> plays =
          Sweep.plays(seed).stream().filter(play -> wanted.matcher(play.name()).find()).toList();
      System.out.println(
          "scenario "
              + seed
              + ", "
              + Layout.drawn(seed).subject()
              + ": "
              + plays.size()
              + " plays");
      playAll(plays);
      played += plays.size();
    }
    if (played == 0) {
      throw new IllegalArgumentException("no play matches '" + wanted + "'");
    }
    return finish();
  }

  private void playAll(List<Play> plays) {
    runAll(
        index -> index < plays.size(), index -> plays.get(index.intValue()).run(ImmutableSet.of()));
  }

  private boolean storms(long faults, Function<Long, Verdict> storm) {
    long first = number(2, 0);
    runAll(
        index -> tally.faults() < faults && index * MIN_FAULTS_PER_STORM < faults,
        index -> storm.apply(first + index));
    return finish();
  }

  /** Runs number 0, 1 and so on, one per processor. Each finding's kind is printed at once. */
  private void runAll(Predicate<Long> wanted, Function<Long, Verdict> run) {
    AtomicLong next = new AtomicLong();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(_ -> {
          for (long i = next.getAndIncrement(); wanted.test(i); i = next.getAndIncrement()) {
            Verdict verdict = run.apply(i);
            tally.add(verdict);
            Set<String> kinds = new TreeSet<>();
            for (Finding found : verdict.findings()) {
              if (kinds.add(found.kind())) {
                System.out.println(verdict.command() + "  # " + found);
              }
            }
          }
        });
  }

  private boolean finish() {
    System.out.println("\n" + tally.report());
    return tally.isClean();
  }

  /** Runs the storm of a seed for its trace alone. */
  public static void traceStorm(long seed, Trace trace) {
    var _ = new SlowStorm(seed, trace).run(EnumSet.noneOf(Detail.class));
  }

  private static boolean show(Verdict verdict) {
    System.out.println(verdict.report());
    return verdict.findings().isEmpty();
  }

  private Set<Detail> details() {
    return arguments.stream()
        .skip(2)
        .map(word -> Detail.valueOf(word.toUpperCase(Locale.ROOT)))
        .collect(Collectors.toSet());
  }

  private String word(int index, String otherwise) {
    return index < arguments.size() ? arguments.get(index) : otherwise;
  }

  private long number(int index, long otherwise) {
    return Long.parseLong(word(index, Long.toString(otherwise)));
  }
}
