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
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The modes of {@code ci/simulate} in which operations are slow. */
public final class SlowOperations {

  private static final String USAGE =
      """
      usage: ci/simulate pairs [SEED]
             ci/simulate sample [SCENARIOS [FIRST_SEED [SCENARIO_PATTERN [PLAY_PATTERN]]]]
             ci/simulate sweep SCENARIO [PATTERN]
             ci/simulate play SCENARIO/STEP/MOMENT/EVENTS [DETAIL...]
             ci/simulate shrink SCENARIO/STEP/MOMENT/EVENTS KIND
             ci/simulate slow [FAULTS [FIRST_SEED]]
             ci/simulate storm SEED [DETAIL...]
             ci/simulate hostile [FAULTS [FIRST_SEED]]
             ci/simulate damage SEED [DETAIL...]
             ci/simulate survivors [SEEDS [FIRST_SEED]]
             ci/simulate outages SEED
      DETAIL is preparation, logs, steps or cib.\
      """;

  /** Storms that end before their first fault must not keep a campaign going. */
  private static final int MIN_FAULTS_PER_STORM = 5;

  private static final int PLAYS_PER_SCENARIO = 10;

  /** Ends the search for plays of a scenario that match a pattern. */
  private static final int MAX_DRAWS = 5000;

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
      case "pairs" -> {
        new Covering(number(1, 0)).play(tally, this::playAll);
        yield finish() && tally.missingPairs().isEmpty();
      }
      case "sample" -> sample(number(1, 100), number(2, 0), Pattern.compile(word(3, "")));
      case "sweep" -> sweep(Scenario.parse(word(1, "")), Pattern.compile(word(2, "")));
      case "shrink" ->
          show(ShrunkPlay.of(Play.parse(word(1, "")), word(2, "")).run(ImmutableSet.of()));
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

  private boolean sweep(Scenario scenario, Pattern wanted) {
    List<Play> plays =
        Sweep.of(scenario).all().stream()
            .filter(play -> wanted.matcher(play.name()).find())
            .toList();
    if (plays.isEmpty()) {
      throw new IllegalArgumentException("no play matches '" + wanted + "'");
    }
    playAll(plays);
    return finish();
  }

  private boolean sample(long seeds, long first, Pattern wanted) {
    List<Scenario> scenarios =
        LongStream.range(first, first + seeds)
            .mapToObj(Scenario::drawn)
            .filter(scenario -> wanted.matcher(scenario.name()).find())
            .toList();
    if (scenarios.isEmpty()) {
      throw new IllegalArgumentException("no scenario matches '" + wanted + "'");
    }
    Pattern wantedPlays = Pattern.compile(word(4, ""));
    for (Scenario scenario : scenarios) {
      Sweep sweep = Sweep.of(scenario);
      Draws draws = new Draws(scenario.seed()).fork(3);
      playAll(
          Stream.generate(() -> sweep.drawn(draws))
              .limit(MAX_DRAWS)
              .filter(play -> wantedPlays.matcher(play.name()).find())
              .limit(PLAYS_PER_SCENARIO)
              .toList());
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
