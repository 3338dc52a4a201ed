package io.systole.scheduler.simulate;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.PastFindings;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The law of planning beside operations. If a plan is made anew while one of its operations runs,
 * the new plan can end, does not repeat that operation, and keeps waiting what had waited for it.
 */
class InterruptedPlansTest {
  private static final int CUTS_PER_PLAN = 8;

  @Test
  void holdsForDrawnClusters() {
    Cases.check(
        100,
        1000,
        random -> {
          assertEquals(List.of(), breaches(Generators.COLD.draw(random)));
        });
  }

  /** An instance has no partner on its node, and need not wait for one elsewhere. */
  @Test
  void holdsForInterleavedClonesWithAnOptionalOrder() {
    assertEquals(List.of(), breaches(PastFindings.optionalOrderOfInterleavedClones()));
  }

  @Test
  @Tag("slow")
  void holdsForPacemakersRegressionSuite() throws Exception {
    Path folder = Suites.require("cts-scheduler");
    List<String> found = new ArrayList<>();
    for (SchedulerTestSuite.Case one : new SchedulerTestSuite(folder, 0).cases()) {
      Element cib = Suites.read(folder.resolve("xml").resolve(one.name() + ".xml"));
      breaches(InMemoryCibUpgrade.of(cib)).stream()
          .limit(2)
          .forEach(breach -> found.add(one.name() + ": " + breach));
    }
    assertEquals("", String.join("\n", found));
  }

  private static List<String> breaches(Element cib) {
    InterruptedPlan first = new InterruptedPlan(cib);
    if (!first.canEnd()) {
      return List.of("the first plan waits for itself");
    }
    List<String> found = new ArrayList<>();
    List<String> calls = List.copyOf(first.calls().keySet());
    for (int i = 0; i < calls.size(); i += Math.ceilDiv(calls.size(), CUTS_PER_PLAN)) {
      String running = calls.get(i);
      breach(first, running).ifPresent(text -> found.add("during " + running + ", " + text));
    }
    return List.copyOf(found);
  }

  private static Optional<String> breach(InterruptedPlan first, String call) {
    InterruptedPlan second = new InterruptedPlan(first.during(call));
    if (!second.canEnd()) {
      return Optional.of("the plan waits for itself");
    }
    Map<String, Synapse> planned = first.calls();
    Synapse running = requireNonNull(planned.get(call));
    if (second.fencesNodeOf(running)) {
      // The fencing ends the operation, so nothing waits for its result.
      return Optional.empty();
    }
    for (Map.Entry<String, Synapse> again : second.calls().entrySet()) {
      Synapse earlier = planned.get(again.getKey());
      if (earlier != null
          && (again.getKey().equals(call) || first.follows(earlier, running))
          && !second.awaits(again.getValue())) {
        return Optional.of(again.getKey() + " does not wait");
      }
    }
    return Optional.empty();
  }
}
