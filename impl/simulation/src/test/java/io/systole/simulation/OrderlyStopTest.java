package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two nodes stop in order and start again. The promises are checked as always. */
@Tag("slow")
class OrderlyStopTest {

  private static final Duration SOON = Duration.ofMinutes(2);
  private static final Duration A_WHILE = Duration.ofSeconds(30);

  @ParameterizedTest
  @CsvSource({"1, n1, n2", "2, n2, n1"})
  void theNodeThatStaysTakesChanges(long seed, String first, String last) {
    Simulation run = new Simulation(SimulationOptions.of(seed, 2).quiet());
    run.boot();
    run.runFor(A_WHILE);
    run.converge(SOON);

    stop(run, run.node(first));
    assertEquals(1, change(run, run.node(last)), "while the other node's engine runs");
    run.node(first).crash();
    assertEquals(1, change(run, run.node(last)), "while the other node is off");
    run.node(last).kill(Role.CONTROLLER);
    assertEquals(1, change(run, run.node(last)), "after a restart");

    // The engine of the last node gives quorum to the first one.
    stop(run, run.node(last));
    run.node(first).boot();
    assertEquals(0, change(run, run.node(first)), "with the old configuration");
    run.node(last).crash();
    run.node(last).boot();
    assertEquals(1, change(run, run.node(first)), "when both are back");

    stop(run, run.node(first), run.node(last));
    run.chaos().end();
    assertEquals(1, change(run, run.node(first)), "after both have stopped at once");
    run.converge(SOON);
  }

  private static void stop(Simulation run, SimNode... nodes) {
    for (SimNode node : nodes) {
      node.stopInOrder();
    }
    run.runFor(A_WHILE);
    for (SimNode node : nodes) {
      assertTrue(node.hasLeft(), () -> run.cluster().story().text());
    }
  }

  /** Lets the cluster settle, asks for a change, and returns how many were acknowledged. */
  private static int change(Simulation run, SimNode by) {
    run.runFor(SOON);
    int before = run.chaos().client().acknowledged();
    run.chaos().client().change(by);
    run.runFor(Duration.ofSeconds(5));
    return run.chaos().client().acknowledged() - before;
  }
}
