package io.systole.scheduler.underway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import com.google.common.io.Resources;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.simulate.SchedulerTestSuite;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Suites;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Promise 11 in the scheduler alone. A plan is cut and made anew without a cause. Agents then
 * receive the same calls in an order that the first plan allowed, and a fresh plan is empty.
 */
class PlanLawsTest {
  /** At how many steps each plan is cut. */
  private static final int CUTS = Integer.getInteger("systole.cuts", 8);

  private static final ImmutableList<String> ESCALATIONS =
      ImmutableList.of("ban", "stop", "block", "standby", "demote", "fence");

  private static final ImmutableMap<String, CibGenerator> GENERATORS =
      ImmutableMap.of(
          "COLD", Generators.COLD,
          "DISTURBED", Generators.DISTURBED,
          "TROUBLED", Generators.TROUBLED,
          "CIRCULAR", Generators.CIRCULAR,
          "ELABORATE", Generators.ELABORATE,
          "ALL_TRAITS", Generators.ALL_TRAITS);

  @Test
  void holdForFewDrawnClusters() {
    check(drawn(Seeds.range(12, 150)));
  }

  /** In each of these, the first step removes the reason for a later one. */
  @Test
  void holdForSmallRecoveries() {
    check(SmallRecoveries.all());
  }

  @ParameterizedTest
  @MethodSource("hardSeeds")
  void holdForHardClusters(String generator, long seed) {
    String plain = generator.replace("+", "");
    Map<String, Element> cib =
        ImmutableMap.of(plain + "#" + seed, requireNonNull(GENERATORS.get(plain)).draw(seed));
    check(plain.equals(generator) ? cib : escalating(cib));
  }

  static Stream<Arguments> hardSeeds() throws IOException {
    return Resources.readLines(Resources.getResource("hard-seeds.txt"), UTF_8).stream()
        .filter(line -> !line.startsWith("#"))
        .map(Splitter.on(' ')::splitToList)
        .flatMap(words ->
            words.stream().skip(1).map(seed -> Arguments.of(words.getFirst(), Long.valueOf(seed))));
  }

  @Test
  @Tag("slow")
  void holdForDrawnClusters() {
    check(drawn(Seeds.range(50, 1000)));
  }

  @Test
  void holdWithFewDrawnEscalations() {
    check(escalating(drawn(Seeds.range(8, 60))));
  }

  @Test
  @Tag("slow")
  void holdForDrawnClustersWithEscalations() {
    check(escalating(drawn(Seeds.range(20, 300))));
  }

  @Test
  @Tag("slow")
  void holdForPacemakersRegressionSuite() throws Exception {
    Path folder = Suites.require("cts-scheduler");
    Map<String, Element> cibs = new TreeMap<>();
    for (SchedulerTestSuite.Case one : new SchedulerTestSuite(folder, 0).cases()) {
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

  /** The same clusters with drawn defaults for the failures of operations. */
  private static Map<String, Element> escalating(Map<String, Element> drawn) {
    Map<String, Element> cibs = new TreeMap<>();
    drawn.forEach((name, cib) -> {
      Random random = new Random(name.hashCode());
      String escalation = ESCALATIONS.get(random.nextInt(ESCALATIONS.size()));
      Element defaults =
          Element.of("meta_attributes", "id", "escalation")
              .plus(pair("max-fail-ignore", Integer.toString(random.nextInt(3))))
              .plus(pair("max-fail-restart", Integer.toString(random.nextInt(3))))
              .plus(pair("fail-escalation", escalation));
      cibs.put(
          name + " with " + escalation,
          ResourceHistoryElements.changed(
              cib,
              "configuration",
              all ->
                  ResourceHistoryElements.changed(all, "op_defaults", own -> own.plus(defaults))));
    });
    return cibs;
  }

  private static Element pair(String name, String value) {
    return Element.of("nvpair", "id", "escalation-" + name, "name", name, "value", value);
  }

  private static void check(Map<String, Element> cibs) {
    List<String> found =
        cibs.entrySet().parallelStream()
            .flatMap(one -> firstBreach(one.getValue()).map(breach -> one.getKey() + " " + breach))
            .toList();
    assertEquals("", String.join("\n", found));
  }

  private static Stream<String> firstBreach(Element given) {
    Element cib = RecordedStatus.of(InMemoryCibUpgrade.of(given));
    return Streams.concat(
            Stream.of(PlanLaws.Schedule.values())
                .flatMap(schedule -> PlanLaws.breaches(cib, schedule, CUTS).stream()),
            RestLaws.unrecoveredFailures(cib, CUTS).stream(),
            RestLaws.hastyPromotions(cib).stream())
        .limit(1);
  }
}
