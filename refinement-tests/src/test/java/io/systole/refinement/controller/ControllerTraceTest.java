package io.systole.refinement.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.spec.Specs;
import io.systole.refinement.tlc.TlcSpec;
import io.systole.simulation.FaultKind;
import io.systole.simulation.FaultOptions;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulated controllers treat orders, results and failures as {@code spec/controller} specifies.
 */
@Tag("slow")
class ControllerTraceTest {

  private static final int SEEDS =
      Integer.getInteger("systole.controller.seeds", Seeds.count(7, 40));

  /** Some decisions are rare. Further runs are made until each has come up, but no more than so. */
  private static final int MAX_SEEDS = SEEDS + 200;

  /** This run ends daemons while orders are on their way. */
  private static final int WITH_KILLS = 41;

  /** These runs have rare decisions and come first. The output names the runs that add one. */
  private static final List<Integer> RARE_SEEDS = List.of(38, WITH_KILLS);

  private static final List<String> WANTED =
      List.of(
          "Ordered Pass",
          "Ordered NOT_ADDRESSED",
          "HistoryTold Pass",
          "OrderOver Taken",
          "ResultsSeen EndAction",
          "ResultsSeen Count",
          "Settled Count");

  @Test
  void everyDecisionIsTheSpecifiedOne() throws TlcException {
    Manifest manifest = Specs.manifest("controller");
    TlcSpec spec = new TlcSpec(manifest.folder(), "Controller", "MCDc", manifest.libraries());
    Set<String> kinds = new TreeSet<>();
    try (TlcEvaluator evaluator = spec.evaluator()) {
      Set<Integer> order = new LinkedHashSet<>(RARE_SEEDS);
      IntStream.range(0, SEEDS).forEach(order::add);
      int least = order.size();
      IntStream.range(SEEDS, MAX_SEEDS).forEach(order::add);
      int done = 0;
      for (int seed : order) {
        List<String> before = missing(kinds);
        if (done >= least && before.isEmpty()) {
          break;
        }
        done++;
        ControllerDecisions decisions = new ControllerDecisions();
        var _ = new Simulation(options(seed).withTrace(decisions)).run();
        for (ControllerDecisions.Decision made : decisions.all()) {
          Tla.Function specified =
              (Tla.Function)
                  evaluator.evaluate("TraceStep", made.node(), made.state(), made.event());
          boolean taken = specified.get("outcome").equals(Tla.of("Taken"));
          String where = "seed " + seed + ": " + made;
          assertEquals(
              taken ? specified.get("does") : Tla.set(List.of()), Tla.set(made.effects()), where);
          assertEquals(
              ((Tla.Function) specified.get("to")).get("orders"), made.ordersAfter(), where);
          kinds.add(made.event().get("type") + " " + specified.get("outcome"));
          made.effects()
              .forEach(effect ->
                  kinds.add(made.event().get("type") + " " + ((Tla.Function) effect).get("type")));
        }
        if (!missing(kinds).equals(before)) {
          System.out.println("after seed " + seed + " the runs lack " + missing(kinds));
        }
      }
    }
    assertEquals(List.of(), missing(kinds), () -> "the runs had only " + kinds);
  }

  private static SimulationOptions options(int seed) {
    FaultOptions kills =
        FaultOptions.of(
            Duration.ofSeconds(1),
            FaultKind.DAEMON_KILL,
            FaultKind.SOCKETS_SLOW,
            FaultKind.CONFIGURATION_CHANGE);
    return seed == WITH_KILLS ? SimulationOptions.of(seed).with(kills) : SimulationOptions.of(seed);
  }

  private static List<String> missing(Set<String> kinds) {
    return WANTED.stream()
        .filter(kind -> !kinds.contains('"' + kind.replace(" ", "\" \"") + '"'))
        .toList();
  }
}
