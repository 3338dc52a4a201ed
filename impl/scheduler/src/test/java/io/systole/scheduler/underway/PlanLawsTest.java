package io.systole.scheduler.underway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.simulate.Suite;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Suites;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Promise 11 in the scheduler alone. A plan is cut and made anew without a cause. Agents then
 * receive the same calls in an order that the first plan allowed, and a fresh plan is empty.
 */
class PlanLawsTest {
  private static final int CUTS = 8;

  private static final ImmutableMap<String, CibGenerator> GENERATORS =
      ImmutableMap.of(
          "COLD", Generators.COLD,
          "DISTURBED", Generators.DISTURBED,
          "TROUBLED", Generators.TROUBLED,
          "ELABORATE", Generators.ELABORATE,
          "ALL_TRAITS", Generators.ALL_TRAITS);

  @Test
  void holdForFewDrawnClusters() throws IOException {
    check(drawn(12));
  }

  @Test
  @Tag("slow")
  void holdForDrawnClusters() throws IOException {
    check(drawn(150));
  }

  @Test
  @Tag("slow")
  void holdForPacemakersRegressionSuite() throws Exception {
    Path folder = Suites.require("cts-scheduler");
    Map<String, Element> cibs = new TreeMap<>();
    for (Suite.Case one : new Suite(folder, 0).cases()) {
      cibs.put(one.name(), Suites.read(folder.resolve("xml").resolve(one.name() + ".xml")));
    }
    check(cibs);
  }

  private static Map<String, Element> drawn(int seeds) {
    Map<String, Element> cibs = new TreeMap<>();
    GENERATORS.forEach((name, generator) -> {
      for (long seed = 0; seed < seeds; seed++) {
        cibs.put(name + "#" + seed, generator.draw(seed));
      }
    });
    return cibs;
  }

  private static void check(Map<String, Element> cibs) throws IOException {
    List<String> found =
        cibs.entrySet().parallelStream()
            .flatMap(one -> firstBreach(one.getValue()).map(breach -> one.getKey() + " " + breach))
            .toList();
    assertEquals(
        String.join("\n", expected(cibs.keySet())),
        String.join(
            "\n", found.stream().map(one -> one.substring(0, one.indexOf(':'))).sorted().toList()),
        () -> String.join("\n", found));
  }

  private static Stream<String> firstBreach(Element given) {
    Element cib = RecordedStatus.of(EffectiveCib.of(given));
    return Stream.of(PlanLaws.Schedule.values())
        .flatMap(schedule -> PlanLaws.breaches(cib, schedule, CUTS).stream())
        .limit(1);
  }

  private static List<String> expected(Set<String> names) throws IOException {
    return Resources.readLines(Resources.getResource("expected-breaches.txt"), UTF_8).stream()
        .filter(line -> names.contains(line.substring(0, Math.max(0, line.indexOf(' ')))))
        .sorted()
        .toList();
  }
}
