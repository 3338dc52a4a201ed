package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The histories that a plan assumes beside running operations. */
class AssumedResultWriterTest {
  private final LedgerCib ledger = new LedgerCib(cloned("vms", primitive("vm"), "promotable=true"));
  private final CibBuilder cib = ledger.cib;
  private AssumedResultWriter.Parameters parameters = AssumedResultWriter.Parameters.AS_CONFIGURED;

  @ParameterizedTest
  @CsvSource({"start=0, start", "promote=0, promote"})
  void aReloadStandsForTheCallThatLedToThePresentRole(String history, String wanted) {
    cib.ran("n1", "vm", history);
    ledger.entries("reload-agent n1 open");
    assertEquals(List.of(wanted), values("n1", "operation"));
  }

  @Test
  void onlyTheLastFailureOutlastsAStop() {
    cib.ran("n1", "vm", "start=0 monitor/10000=7!");
    ledger.entries("stop n1 open");
    assertEquals(List.of("vm_last_failure_0", "vm_projected_3"), values("n1", "id"));
  }

  @Test
  void theLedgerReplacesAPendingEntry() {
    cib.ran("n1", "vm", "start=0").pending("n1", "vm", "notify");
    ledger.entries("notify n1 open");
    assertEquals(List.of("start"), values("n1", "operation"));
  }

  @ParameterizedTest
  @CsvSource({
    "AS_ORDERED, start n1 open digest=5, 5",
    "AS_ORDERED, promote n1 open digest=5, 5",
    "AS_ORDERED, stop n1 open digest=5, none",
    "AS_ORDERED, start n1 open digest=, none",
    "AS_CONFIGURED, start n1 open digest=5, none"
  })
  void aPreviewSeesTheParametersOfAnActivation(
      AssumedResultWriter.Parameters given, String entry, String digest) {
    parameters = given;
    ledger.entries(entry);
    assertEquals(List.of(digest), values("n1", "op-digest"));
  }

  @ParameterizedTest
  @CsvSource({"start, other", "stop, plain"})
  void aStartBringsItsAgent(String task, String type) {
    cib.ran("n1", "vm", "monitor=7");
    ledger.entries(task + " n1 open agent-type=other");
    assertEquals(type, history("n1").attribute("type", ""));
  }

  @Test
  void theStartOnTheTargetAwaitsTheArrival() {
    TransitionKey key = ledger.entries("migrate_from n2 open").read().entries().getFirst().key();
    assertEquals(List.of(key.toString()), values("n2", HistoryEntry.AWAITED));
  }

  @Test
  void anArrivalThatHasEndedKeepsItsEntry() {
    cib.ran("n2", "vm", "migrate_from:n1>n2=0");
    ledger.entries("migrate_from n2 done");
    assertEquals(List.of("migrate_from"), values("n2", "operation"));
    assertEquals(List.of("stop"), values("n1", "operation"));
  }

  @ParameterizedTest
  @CsvSource({"0, '[start, start]'", "1, '[start, migrate_to, start]'"})
  void aDoubtHidesOnlyASuccessfulMigration(int rc, String wanted) {
    cib.ran("n1", "vm", "start=0 migrate_to:n1>n2=" + rc);
    ledger.entries("migrate_to n1 lost");
    assertEquals(wanted, values("n1", "operation").toString());
  }

  @Test
  void aClaimOutweighsAnEarlierFencingOfItsNodeOnly() {
    cib.state("n1", LedgerCib.DOWN + " node_fenced='1'");
    cib.state("n2", "in_ccm='true' crmd='online' join='member' expected='member' node_fenced='1'");
    ledger.claim("vm", "n1", Claim.Role.STARTED).entries("start n2 open");
    assertEquals(
        List.of("n2"),
        projected()
            .descendants()
            .filter(one -> one.has("node_fenced"))
            .map(one -> one.attribute("uname", ""))
            .toList());
  }

  private List<String> values(String node, String attribute) {
    return history(node).children().stream().map(one -> one.attribute(attribute, "none")).toList();
  }

  private Element history(String node) {
    return ResourceHistoryElements.of(projected(), "vm", new NodeName(node));
  }

  private Element projected() {
    return AssumedResultWriter.of(OpenClaims.of(ledger.read()), parameters).orElseThrow();
  }
}
