package io.systole.admin.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.problems.StatusReport;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.health.InstanceHealth.Condition;
import io.systole.testing.cibs.Laws;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The model of health agrees with the XML of Pacemaker's {@code crm_mon}. */
class HealthLawTest {
  private static final Path CRM_MON = Path.of("/usr/sbin/crm_mon");

  /**
   * For these, the suite's own summaries agree with Systole and not with 2.1.5. That version drops
   * some failed stops that block, and calls a node unclean as soon as it has lost a ticket.
   */
  private static final String CHANGED_SINCE =
      ".*/(expire-non-blocked-failure|failcount-block|stop-failure-no-fencing"
          + "|ticket-(group|primitive|promoted)-(9|21)).xml";

  static Stream<String> cibs() throws IOException {
    return Stream.concat(Laws.drawn(), Laws.ofSuite().filter(name -> !name.matches(CHANGED_SINCE)));
  }

  @ParameterizedTest
  @MethodSource("cibs")
  @Tag("lab")
  void theInstancesAreThoseOfPacemaker(String name, @TempDir Path folder) throws Exception {
    Element cib = InMemoryCibUpgrade.of(Laws.cib(name)).without("execution-date");
    Element status = pacemaker(cib, folder);
    ImmutableListMultimap<String, Element> listed =
        Multimaps.index(
            status
                .child("resources")
                .orElseThrow()
                .descendants()
                .filter(one -> one.is("resource"))
                .toList(),
            one -> ActivePrimitives.configuredId(one.id()));
    Set<String> online = nodes(status, node -> is(node, "online"));
    Set<String> sound = nodes(status, node -> is(node, "online") && !is(node, "unclean"));
    List<InstanceHealth> primitives = StatusReport.of(cib).health().primitives();
    assertEquals(
        listed.values().stream()
            .flatMap(one ->
                places(one)
                    .map(node ->
                        text(
                            one.id(),
                            node,
                            isPromoted(one),
                            sound.contains(node) && !is(one, "failed"))))
            .sorted()
            .toList(),
        primitives.stream()
            .flatMap(one ->
                one.instances().stream()
                    .map(each ->
                        text(
                            one.resource(),
                            each.node(),
                            each.promoted(),
                            each.condition() == Condition.WORKS
                                || each.condition() == Condition.CHANGING)))
            .sorted()
            .toList());
    for (InstanceHealth one : primitives) {
      List<Element> configured =
          listed.get(one.resource()).stream().filter(each -> !is(each, "orphaned")).toList();
      if (configured.stream().anyMatch(each -> places(each).filter(online::contains).count() > 1)
          && cib.descendants()
              .noneMatch(op -> op.attribute("operation", "").equals("migrate_to"))) {
        assertEquals(HealthState.TOO_MANY, one.state(), one::toString);
      }
      if (one.state() == HealthState.TOO_MANY) {
        assertTrue(
            listed.get(one.resource()).stream().flatMap(HealthLawTest::places).count() > 1,
            one::toString);
      }
      if (!configured.isEmpty()) {
        boolean stopped =
            is(status.at("summary", "cluster_options").orElseThrow(), "stop-all-resources")
                || Ascii.equalsIgnoreCase(
                    configured.getFirst().attribute("target_role", ""), "stopped");
        assertEquals(stopped, one.wanted() == 0, one::toString);
        assertTrue(one.wanted() <= configured.size(), one::toString);
      }
    }
  }

  private static String text(String resource, String node, boolean promoted, boolean sound) {
    return ActivePrimitives.configuredId(resource)
        + "@"
        + node
        + (promoted ? "+" : "")
        + (sound ? "" : "!");
  }

  private static boolean isPromoted(Element resource) {
    return resource.attribute("role", "").matches("Promoted|Master|Demoting|Promoting");
  }

  private static Stream<String> places(Element resource) {
    return resource.children("node").stream().map(node -> node.attribute("name", ""));
  }

  private static Set<String> nodes(Element status, Predicate<Element> meant) {
    return status.child("nodes").orElseThrow().children().stream()
        .filter(meant)
        .map(node -> node.attribute("name", ""))
        .collect(toImmutableSet());
  }

  private static boolean is(Element element, String flag) {
    return element.attribute(flag, "").equals("true");
  }

  private static Element pacemaker(Element cib, Path folder) throws Exception {
    Assumptions.assumeTrue(Files.isExecutable(CRM_MON), "SKIPPED: Pacemaker is not installed");
    // Pacemaker 2.1.5 knows neither the newer schemas nor the newer names and values.
    String text =
        Xml.write(cib.with("validate-with", "none").without("crm_feature_set"))
            .replace("name=\"fencing-", "name=\"stonith-")
            .replaceAll("in_ccm=\"[1-9]\\d+\"", "in_ccm=\"true\"")
            .replaceAll("crmd=\"[1-9]\\d+\"", "crmd=\"online\"")
            .replace("crmd=\"0\"", "crmd=\"offline\"");
    Path output = folder.resolve("status.xml");
    Process process =
        new ProcessBuilder(
                CRM_MON.toString(),
                "--output-as=xml",
                "--inactive",
                "--xml-file",
                Files.writeString(folder.resolve("cib.xml"), text).toString())
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertTrue(process.waitFor(5, TimeUnit.MINUTES));
    } finally {
      process.destroyForcibly();
    }
    assertEquals(0, process.exitValue(), Files.readString(output));
    return Xml.parse(Files.readAllBytes(output), XmlLimits.FILE);
  }
}
