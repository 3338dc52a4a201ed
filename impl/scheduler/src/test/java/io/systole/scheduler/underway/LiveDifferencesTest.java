package io.systole.scheduler.underway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.Suites;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A DC orders what {@code crm_simulate} shows, unless a reason is stored. */
class LiveDifferencesTest {

  @Test
  @Tag("slow")
  void eachDifferenceOnTheSuiteHasItsReason() throws Exception {
    List<String> different = new ArrayList<>();
    for (Path file : Suites.cibs()) {
      Element cib = InMemoryCibUpgrade.of(Suites.read(file));
      GraphDocument live = LivePlan.of(cib, LiveDifferencesTest::read).graph();
      if (!orderings(live).equals(orderings(Plan.of(read(cib)).graph()))) {
        different.add(MoreFiles.getNameWithoutExtension(file));
      }
    }
    assertEquals(
        Resources.readLines(Resources.getResource("live-differences.txt"), UTF_8).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.substring(0, line.indexOf(' ')))
            .toList(),
        different);
  }

  private static ClusterState read(Element cib) {
    return ClusterState.read(cib, PlayedCluster.NOW, Origin.SAVED);
  }

  private static List<String> orderings(GraphDocument graph) {
    return graph.synapses().stream()
        .map(Synapse::action)
        .filter(one ->
            !one.is("pseudo_event") && !one.attribute("operation", "").equals(LedgerXmlNames.AWAIT))
        .filter(one ->
            !one.attribute("operation", "")
                .matches(
                    LedgerXmlNames.OWE
                        + "|"
                        + LedgerXmlNames.DISCHARGE
                        + "|"
                        + LedgerXmlNames.RELEASE))
        .map(
            one -> one.is("rsc_op") ? name(Ordered.of(one, 0)) : one.attribute("operation_key", ""))
        .sorted()
        .toList();
  }

  private static String name(Ordered order) {
    return order.name() + " " + order.intent().call().intervalMillis();
  }
}
