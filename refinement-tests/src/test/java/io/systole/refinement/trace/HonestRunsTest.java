package io.systole.refinement.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.conformance.run.ClusterRunCheck;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.JsonException;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.simulation.FaultKind;
import io.systole.simulation.FaultOptions;
import io.systole.simulation.SimulationOptions;
import io.systole.simulation.SlowOperations;
import io.systole.simulation.Theme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The check of a whole run accepts what simulated clusters do, and any part of it. {@code
 * -Dsystole.trace.seeds=N} checks that many runs.
 */
@Tag("slow")
class HonestRunsTest {
  private static final int PARTS = Integer.getInteger("systole.trace.parts", 3);

  /** These two break the assumptions of the promises on purpose. */
  private static final ImmutableSet<FaultKind> LIES =
      ImmutableSet.of(FaultKind.DISK_LIES, FaultKind.OTHER_BUILD);

  private static final ImmutableList<Theme> THEMES =
      ImmutableList.of(
          Theme.RICH_STORM,
          Theme.WATCHDOGS,
          Theme.SICK_NODE,
          Theme.REMOTE_NODES,
          Theme.EVIDENCE,
          Theme.ROUTINE,
          Theme.RICH_STORM);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("systole.trace.seeds", 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRunWithFaultsAndItsPartsAreAccepted(long seed) throws JsonException {
    List<Trace.TracedStep> steps = SimulatedTraces.steps(options(seed));
    List<String> lines = SimulatedTraces.text(steps);
    Map<String, List<String>> files = files(steps, lines);

    assertEquals(Map.of(), ClusterRunCheck.of(Map.of("run", lines)).asMap());
    Random random = new Random(seed);
    for (int part = 0; part < PARTS; part++) {
      assertEquals(Map.of(), ClusterRunCheck.of(part(files, random)).asMap(), "part " + part);
    }
  }

  /** The first theme has a promotable clone and a migration. */
  @ParameterizedTest
  @MethodSource("seeds")
  void noResourceOfAnyThemeSeemsToRunTwice(long seed) throws JsonException {
    Theme theme = THEMES.get((int) (seed - 1) % THEMES.size());
    assertRunsOnce(seed, SimulatedTraces.ordersAndResults(options(seed).with(theme)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noSlowOperationSeemsToRunTwice(long seed) throws JsonException {
    assertRunsOnce(
        seed, SimulatedTraces.ordersAndResults(trace -> SlowOperations.traceStorm(seed, trace)));
  }

  @Test
  void aRunInWhichAControllerStandsAsideIsAccepted() throws JsonException {
    FaultOptions faults =
        FaultOptions.of(Duration.ofSeconds(4), FaultKind.DAEMON_PAUSE, FaultKind.DAEMON_KILL);
    List<Trace.TracedStep> steps =
        LongStream.range(0, 20)
            .mapToObj(seed -> SimulatedTraces.steps(SimulationOptions.of(seed).with(faults)))
            .filter(run -> run.stream().anyMatch(HonestRunsTest::standsAside))
            .findFirst()
            .orElseThrow();

    assertEquals(Map.of(), ClusterRunCheck.of(Map.of("run", SimulatedTraces.text(steps))).asMap());
  }

  private static SimulationOptions options(long seed) {
    FaultKind[] kinds =
        FaultOptions.drawn(seed).kinds().stream()
            .filter(kind -> !LIES.contains(kind))
            .toArray(FaultKind[]::new);
    FaultOptions drawn = FaultOptions.drawn(seed);
    FaultOptions faults =
        new FaultOptions(
            ImmutableList.<FaultKind>builder()
                .add(kinds)
                .add(FaultKind.NODE_CRASH, FaultKind.PARTITION)
                .build(),
            Duration.ofSeconds(3),
            drawn.agentFailuresPerMille(),
            drawn.switchFailuresPerMille(),
            drawn.longestLatency(),
            drawn.longestSync());
    return SimulationOptions.of(seed, seed % 2 == 0 ? 2 : 3).with(faults);
  }

  private static void assertRunsOnce(long seed, List<Trace.TracedStep> steps) throws JsonException {
    Map<String, List<String>> files = files(steps, SimulatedTraces.text(steps));
    assertEquals(List.of(), SimulatedTraces.runsTwice(files));
    assertEquals(List.of(), SimulatedTraces.runsTwice(part(files, new Random(seed))));
  }

  private static Map<String, List<String>> files(List<Trace.TracedStep> steps, List<String> lines) {
    Map<String, List<String>> files = new TreeMap<>();
    for (int i = 0; i < steps.size(); i++) {
      files.computeIfAbsent(file(steps.get(i)), _ -> new ArrayList<>()).add(lines.get(i + 1));
    }
    return files;
  }

  private static boolean standsAside(Trace.TracedStep step) {
    return step.effects().stream().anyMatch(ControllerEffect.LeaveGroups.class::isInstance);
  }

  /** A controller and its parts have one file. */
  private static String file(Trace.TracedStep step) {
    boolean isPart = ImmutableSet.of("Election", "Join", "Transition").contains(step.machine());
    return (isPart ? "Controller" : step.machine()) + "-" + step.node() + "-" + step.incarnation();
  }

  /** Some files are missing, and half of the others end early. */
  private static Map<String, List<String>> part(Map<String, List<String>> files, Random random) {
    Map<String, List<String>> part = new TreeMap<>();
    files.forEach((name, lines) -> {
      if (random.nextInt(5) > 0) {
        part.put(
            name, random.nextBoolean() ? lines : lines.subList(0, random.nextInt(lines.size())));
      }
    });
    return part;
  }
}
