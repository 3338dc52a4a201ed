package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No kind of fault is idle: with it the daemons take other steps than without it. */
@Tag("slow")
class FaultEffectTest {

  @ParameterizedTest
  @EnumSource
  void theDaemonsNotice(FaultKind kind) {
    assertTrue(LongStream.range(0, 10).anyMatch(seed -> matters(kind, seed)));
  }

  @Test
  void equalRunsCountAsEqual() {
    assertEquals(steps(SimulationOptions.of(1)), steps(SimulationOptions.of(1)));
  }

  /** Some faults show only at a write or at a loss of power, so these happen too. */
  private static boolean matters(FaultKind kind, long seed) {
    Duration span = Duration.ofSeconds(15);
    FaultOptions faults =
        FaultOptions.of(
            Duration.ofSeconds(2),
            kind,
            kind,
            FaultKind.CONFIGURATION_CHANGE,
            FaultKind.NODE_CRASH);
    SimulationOptions options =
        new SimulationOptions(
            seed,
            3,
            Theme.STORM,
            span,
            span,
            faults,
            ImmutableSortedSet.of(),
            false,
            Sabotage.NONE,
            Trace.NONE);
    List<Integer> ofKind =
        new Simulation(options)
            .strikes().stream()
                .filter(one -> one.kind() == kind)
                .map(ScheduledFault::number)
                .toList();
    return !steps(options).equals(steps(options.sparing(ofKind)));
  }

  private static List<Integer> steps(SimulationOptions options) {
    List<Integer> events = new ArrayList<>();
    Trace trace = step -> events.add(step.event().hashCode());
    var _ = new Simulation(options.withTrace(trace)).run();
    return events;
  }
}
