package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableMap.toImmutableMap;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.upgrade.EffectiveCib;
import io.systole.scheduler.simulate.Suite;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Promise 11 in the scheduler alone. A plan is cut and made anew without a cause. Agents then
 * receive the same calls in an order that the first plan allowed, and a fresh plan is empty.
 */
class PlanLawsTest {
  /** At how many steps each plan is cut. */
  private static final int CUTS = Integer.getInteger("systole.cuts", 8);

  private static final ImmutableMap<String, CibGenerator> GENERATORS =
      ImmutableMap.of(
          "COLD", Generators.COLD,
          "DISTURBED", Generators.DISTURBED,
          "TROUBLED", Generators.TROUBLED,
          "ELABORATE", Generators.ELABORATE,
          "ALL_TRAITS", Generators.ALL_TRAITS);

  @Test
  void holdForFewDrawnClusters() {
    check(drawn(Seeds.range(12, 150)));
  }

  /** Each of these has broken a law in a way of its own. */
  @ParameterizedTest
  @CsvSource({
    "COLD, 879",
    "DISTURBED, 18 38 51 52 66 67 254 282 290 381 465 709 823",
    "TROUBLED, 18 212 284 354 374 425 456 973",
    "ELABORATE, 369",
    "ALL_TRAITS, 237 300 367 594 648 680 784",
    "DISTURBED, 676491067475 452501468905 433339773607 990294760143",
    "TROUBLED, 676491067567 1090375370163 159975424701 204898109359 323428062153 920647452788",
    "TROUBLED, 362438533701 707126248580 299821420494 521456071965 989184536398",
    "ALL_TRAITS, 1013849164938"
  })
  void holdForHardClusters(String generator, String seeds) {
    check(
        Splitter.on(' ')
            .splitToStream(seeds)
            .collect(
                toImmutableMap(
                    seed -> generator + "#" + seed,
                    seed -> requireNonNull(GENERATORS.get(generator)).draw(Long.parseLong(seed)))));
  }

  @Test
  @Tag("slow")
  void holdForDrawnClusters() {
    check(drawn(Seeds.range(150, 1000)));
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

  private static Map<String, Element> drawn(LongStream seeds) {
    Map<String, Element> cibs = new TreeMap<>();
    seeds.forEach(seed ->
        GENERATORS.forEach((name, generator) -> cibs.put(name + "#" + seed, generator.draw(seed))));
    return cibs;
  }

  private static void check(Map<String, Element> cibs) {
    List<String> found =
        cibs.entrySet().parallelStream()
            .flatMap(one -> firstBreach(one.getValue()).map(breach -> one.getKey() + " " + breach))
            .toList();
    assertEquals("", String.join("\n", found));
  }

  private static Stream<String> firstBreach(Element given) {
    Element cib = RecordedStatus.of(EffectiveCib.of(given));
    return Stream.of(PlanLaws.Schedule.values())
        .flatMap(schedule -> PlanLaws.breaches(cib, schedule, CUTS).stream())
        .limit(1);
  }
}
