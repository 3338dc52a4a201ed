package io.systole.admin.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import io.systole.admin.BusyCib;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ServiceStates;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Running operations, and the causes for which planned ones wait. */
final class ProgressTest {
  private final BusyCib cib = new BusyCib().resource("db", "n2");

  @ParameterizedTest
  @CsvSource({
    "start, starting on n1",
    "stop, stopping on n1",
    "promote, promoting on n1",
    "demote, demoting on n1",
    "migrate_to, migrating from n1 to n2",
    "reload-agent, reloading on n1",
    "notify, notifying (pre-stop) on n1"
  })
  void eachOperationHasItsWords(String operation, String words) throws XmlException {
    assertEquals(
        "db is " + words + " for 3 min of at most 10.",
        sentences(cib.started("db", "n1").runs("db", operation, "n1").text()).getFirst());
  }

  @Test
  void aProbeHasTheConfiguredTimeout() throws XmlException {
    assertEquals(
        List.of(
            "db is probing on n2 for 5 s of at most 20.",
            "The start of db on n2 waits for the probe of db on n2."),
        sentences(cib.pending("db", "monitor", "n2").text()));
  }

  @ParameterizedTest
  @CsvSource({"2000000, ' for 0 s of at most 10 min'", "0, ''", "9000000000000000000, ''"})
  void aWrongClockGivesNoWrongTime(String since, String words) throws XmlException {
    assertEquals(
        List.of("db is starting on n2" + words + "."),
        sentences(cib.runs("db", "start", "n2").text().replace("1000000", since)));
  }

  @Test
  void aStartingResourceIsNeitherStoppedNorActive() throws XmlException {
    for (BusyCib one :
        List.of(
            cib.runs("db", "start", "n2"),
            new BusyCib().resource("db", "n2").pending("db", "start", "n2"))) {
      ClusterStatus status = ClusterStatus.of(one.build());
      assertEquals(Map.of(), status.resources().getFirst().active());
      assertEquals(Map.of("n2", "Starting"), status.resources().getFirst().states());
      assertEquals(List.of(), status.failures());
      assertEquals(Map.of("db", false), Services.working(Services.present(one.build())));
    }
  }

  @ParameterizedTest
  @CsvSource({"migrate_to, CHANGING", "reload-agent, RUNNING"})
  void aServiceWorksDuringAMigrationOrReload(String operation, ServiceStates.State state)
      throws XmlException {
    ClusterState cluster =
        Services.present(cib.started("db", "n1").runs("db", operation, "n1").build());
    assertEquals(Map.of("db", true), Services.working(cluster));
    assertEquals(state, ServiceStates.atRest(cluster).services().getFirst().state());
  }

  @Test
  void onlyDependentsWait() throws XmlException {
    assertEquals(
        List.of(
            "The start of app on n1 waits for the start of db on n2",
            "The start of web on n1 waits for the start of db on n2"),
        waits(
            cib.resource("app", "n1")
                .resource("web", "n1")
                .resource("mail", "n1")
                .order("db", "app")
                .order("app", "web")
                .runs("db", "start", "n2")));
  }

  @Test
  void theRestOfAMigrationWaits() throws XmlException {
    assertEquals(
        List.of(
            "The arrival of db on n2 waits for the migration of db on n1",
            "The stop of db on n1 waits for the migration of db on n1"),
        waits(cib.started("db", "n1").runs("db", "migrate_to", "n1")));
  }

  @Test
  void theOperationOfALostNodeGivesWayToItsFencing() throws XmlException {
    List<String> all = sentences(cib.runs("db", "start", "n3").lost("n3").text());
    assertTrue(all.contains("The start of db on n2 waits for the fencing of n3."), all::toString);
    assertFalse(all.toString().contains("is starting"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, node-action-limit allows 2",
    "1, 0, node-action-limit allows 1",
    "9, 2, batch-limit allows 2"
  })
  void aFullNodeNamesItsLimit(String perNode, String batch, String words) throws XmlException {
    assertEquals(
        List.of("The start of db on n2 waits for a free place (" + words + " at once)"),
        waits(
            cib.option("node-action-limit", perNode)
                .option("batch-limit", batch)
                .resource("a", "n2")
                .resource("b", "n2")
                .runs("a", "start", "n2")
                .runs("b", "start", "n2")));
  }

  @Test
  void aStartWaitsForAMissingController() throws XmlException {
    assertEquals(List.of(), sentences(cib.text()));
    assertEquals(
        List.of("The start of db on n2 waits for the controller of n3."),
        Progress.of(cib.build(), Origin.LIVE, List.of("n3")).sentences());
  }

  @Test
  void aDutyIsListedAlthoughNothingRuns() throws XmlException {
    Element before = cib.build();
    Element owe =
        PlanForecast.live(before, 0, Origin.LIVE).graph().synapses().stream()
            .map(GraphDocument.Synapse::action)
            .filter(one -> one.attribute("operation", "").equals(LedgerXmlNames.OWE))
            .findFirst()
            .orElseThrow();
    Element owing =
        ResourceHistoryElements.changed(
            before, "status", status -> DutySection.with(status, DutySection.among(owe)));
    assertEquals(
        List.of("A recovery still owes the start of db on n2."),
        Progress.of(owing, Origin.LIVE, List.of()).sentences());
  }

  @Test
  void aResourceThatOnlyAHistoryNamesIsLeftOut() throws XmlException {
    assertEquals(
        List.of("db is starting on n2 for 3 min of at most 10."),
        sentences(cib.runs("db", "start", "n2").pending("payroll", "start", "n2").text()));
  }

  private static List<String> sentences(String cib) throws XmlException {
    return Progress.of(Xml.parse(cib), Origin.LIVE, List.of()).sentences();
  }

  private static List<String> waits(BusyCib cib) throws XmlException {
    return Lists.transform(
        StatusReport.of(cib.build()).progress().waiting(), WaitingAction::sentence);
  }
}
