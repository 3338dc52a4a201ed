package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Streams;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler sorts the entries of the ledger into running calls, migrations and doubts. */
class LedgerEntriesForPlanningTest {
  private final LedgerCib ledger = new LedgerCib(primitive("vm", "allow-migrate=true"));
  private final CibBuilder cib = ledger.cib;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start n1 open                               | runs start
          start n1 done kept                          | ''
          notify n1 lost                              | ''
          start n1 lost                               | uncertain [start] on [n1]
          start n1 lost; notify n1 lost               | uncertain [start] on [n1]
          start n1 lost; start n2 done kept           | uncertain [start] on [n1]
          start n1 lost; stop n1 lost                 | uncertain [start, stop] on [n1]
          start n1 lost; stop n1 done kept            | uncertain [start, stop] on []
          start n1 lost; stop n1 done                 | uncertain [start] on [n1]
          start n1 lost; stop n1 open kept            | uncertain [start, stop] on [], runs stop
          promote n1 lost                             | uncertain [promote] on [n1] promoted
          promote n1 lost; demote n1 lost             | uncertain [promote, demote] on [n1] promoted
          promote n1 lost; demote n1 done kept        | uncertain [promote, demote] on [n1]
          promote n1 lost; stop n1 done kept          | uncertain [promote, stop] on [] promoted
          promote n1 lost; start n1 done kept         | uncertain [promote] on [n1] promoted
          """)
  void aLostOperationIsInDoubtUntilItsStop(String entries, String wanted) {
    assertEquals(wanted, sorted(entries));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          migrate_to n1 open                                       | migrates [migrate_to] SAME
          migrate_to n1 open; monitor n1 open                      | migrates [migrate_to] SAME, runs monitor
          migrate_to n1 open; stop n3 done kept                    | migrates [migrate_to] SAME
          migrate_to n1 open digest=0                              | uncertain [migrate_to] on [n1, n2], runs migrate_to
          migrate_from n2 open digest=0                            | migrates [migrate_from] SAME
          migrate_to n1 done digest=0; migrate_from n2 open        | migrates [migrate_to, migrate_from] RESTART
          migrate_to n1 failed                                     | uncertain [migrate_to] on [n1, n2]
          migrate_to n1 lost                                       | uncertain [migrate_to] on [n1, n2]
          migrate_to n1 done; stop n1 done kept                    | uncertain [migrate_to, stop] on [n2]
          migrate_from n2 done; stop n1 open kept                  | migrates [migrate_from, stop] SAME
          migrate_from n2 done; stop n1 done kept                  | migrates [migrate_from, stop] SAME
          migrate_from n2 done; stop n2 done kept                  | uncertain [migrate_from, stop] on [n1]
          migrate_from n2 done; stop n1 failed kept                | ''
          """)
  void aMigrationGoesOnWhileItCanArrive(String entries, String wanted) {
    assertEquals(wanted, sorted(entries));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | start=0      | ''                  | ''
          true  | monitor=7    | ''                  | migrates [migrate_to] SAME
          true  | monitor=0    | ''                  | uncertain [migrate_to] on [n1, n2]
          true  | migrate_to=0 | ''                  | migrates [migrate_to] SAME
          true  | stop=0       | ; stop n1 done kept | uncertain [migrate_to, stop] on [n2]
          true  | stop=0       | ; stop n2 done kept | ''
          false | migrate_to=0 | ''                  | migrates [migrate_to] SAME
          false | monitor=0    | ''                  | ''
          false | migrate_to=0 | ; migrate_from n2 failed | ''
          """)
  void theHistoryOfTheSourceShowsWhoHasTakenOver(
      boolean managed, String last, String more, String wanted) {
    cib.set("vm", "is-managed=" + managed).ran("n1", "vm", last, "id=vm_last_0");
    assertEquals(wanted, sorted("migrate_to n1 done" + more));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          migrate_to n1 done                       | uncertain [migrate_to] on [n1, n2]
          migrate_to n1 open                       | migrates [migrate_to] SAME
          migrate_to n1 done; migrate_from n2 open | migrates [migrate_to, migrate_from] SAME
          """)
  void noArrivalIsOrderedWhileTheSourceReportsTheResource(String entries, String wanted) {
    ledger.reported("vm", "n1");
    assertEquals(wanted, sorted(entries));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          migrate_to n1 failed        | uncertain [migrate_to] on [n2]
          migrate_to n1 open digest=0 | uncertain [migrate_to] on [n1, n2], runs migrate_to
          """)
  void aDoubtEndsWithTheClaimOfItsNode(String entries, String wanted) {
    ledger.claim("vm", "n2", Claim.Role.STARTED).complete();
    assertEquals(wanted, sorted(entries));
  }

  @ParameterizedTest
  @CsvSource({"stop n1 lost kept; stop n1 open kept", "stop n1 open kept; stop n1 lost kept"})
  void aRepeatedStopTakesThePlaceOfALostOne(String stops) {
    LedgerEntriesForPlanning underWay = ledger.entries("migrate_from n2 done; " + stops).read();
    assertEquals(
        LedgerEntry.Stage.OPEN,
        underWay.migrations().getFirst().entry(Task.STOP).orElseThrow().stage());
  }

  @Test
  void aSourceWhoseProbeHasFailedMayStillHaveTheResource() {
    cib.ran("n1", "vm", "monitor=1", "transition-key=1:1:7:dc", "transition-magic=0:1;1:1:7:dc");
    assertEquals("uncertain [migrate_to] on [n1, n2]", sorted("migrate_to n1 done"));
  }

  @Test
  void aSourceThatIsDownNeedsNoStopAndShowsNoRefresh() {
    cib.set("vm", "is-managed=false").state("n1", LedgerCib.DOWN);
    assertEquals("uncertain [migrate_to] on [n2]", sorted("migrate_to n1 done"));
  }

  @Test
  void anOperationOnALostNodeIsInDoubt() {
    cib.lost("n1");
    assertEquals("uncertain [start] on [n1]", sorted("start n1 open"));
  }

  @ParameterizedTest
  @CsvSource({"n2, monitor=7, true", "n1, monitor=7, false", "n2, start=0 monitor/30000=1!, false"})
  void anOperationOnARemoteNodeRunsUntilTheProbeOfItsConnection(
      String host, String history, boolean runs) {
    cib.resources(LedgerCib.REMOTE).connected(host, "r", history).state("r", "in_ccm='false'");
    LedgerEntriesForPlanning underWay = ledger.entries("start r open performer=n1").read();
    LedgerEntry start = underWay.entries().getFirst();
    assertEquals(runs, underWay.runs(start));
    assertFalse(underWay.isForeseen(start));
  }

  @ParameterizedTest
  @CsvSource({"'', true", "monitor=7, false"})
  void anOperationInAGuestRunsUntilTheProbeOfItsMachine(String history, boolean runs) {
    cib.resources(primitive("box", "remote-node=g")).connected("n1", "g", "monitor=7");
    if (!history.isEmpty()) {
      cib.ran("n1", "box", history);
    }
    LedgerEntriesForPlanning underWay = ledger.entries("start g open performer=n1").read();
    assertEquals(runs, underWay.runs(underWay.entries().getFirst()));
  }

  @Test
  void noOperationRunsOnAnUnknownNode() {
    LedgerEntriesForPlanning underWay =
        ledger.entries("start far open performer=n1 digest=0").read();
    assertFalse(underWay.runs(underWay.entries().getFirst()));
    assertEquals(
        ParameterChangeCheck.Change.SAME, underWay.changeSince(underWay.entries().getFirst()));
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void aRemoteNodeIsDownOnlyAfterItsFencing(String fenced, boolean down) {
    cib.resources(LedgerCib.REMOTE).connected("n1", "r", "stop=0");
    cib.state("r", "in_ccm='false' node_fenced='" + fenced + "'");
    assertEquals(down, ledger.read().isDown(new NodeName("r")));
  }

  @ParameterizedTest
  @CsvSource({
    "start n1 open, RESTART",
    "start n1 open digest=, SAME",
    "migrate_to n1 open, RELOADABLE"
  })
  void onlyAMigrationTakesItsReloadableParametersFromTheLastEntry(
      String entry, ParameterChangeCheck.Change change) {
    cib.ran("n1", "vm", "start=0~", "id=vm_last_0").parameter("vm", "size=2");
    LedgerEntriesForPlanning underWay = ledger.entries(entry).read();
    assertEquals(change, underWay.changeSince(underWay.entries().getFirst()));
  }

  @Test
  void theConnectionOfABundleHasTheAddressOfItsHost() {
    cib.resources(
        "<bundle id='box'><podman image='i'/><network control-port='3121'/>"
            + primitive("app")
            + "</bundle>");
    PlayedCluster cluster = new PlayedCluster(cib.build());
    while (cluster.running().stream().noneMatch(one -> one.name().startsWith("box-0 start"))) {
      cluster.steps().getFirst().run();
    }
    LedgerEntriesForPlanning underWay =
        LedgerEntriesForPlanning.in(
            ClusterState.read(cluster.cib(), PlayedCluster.NOW, Origin.LIVE));
    assertEquals(
        ParameterChangeCheck.Change.SAME,
        underWay.changeSince(underWay.entriesOf("box-0").getFirst()));
  }

  @ParameterizedTest
  @CsvSource({
    "monitor n1 open kept, '', true",
    "monitor n1 open, '', false",
    "start n1 open kept, '', false",
    "monitor n1 open kept performer=far, '', false",
    "monitor n1 done kept, 7, true",
    "monitor n1 done kept, 0, false",
    "monitor n1 done kept, '', false"
  })
  void anEarlyProbeCountsWhileItRunsOrHasFoundNothing(String entry, String rc, boolean early) {
    TransitionKey key = ledger.entries(entry).read().entries().getFirst().key();
    if (!rc.isEmpty()) {
      cib.ran(
          "n1",
          "vm",
          "monitor=" + rc,
          "transition-key=" + key,
          "transition-magic=0:" + rc + ";" + key);
    }
    assertEquals(early, !ledger.read().earlyProbes().isEmpty());
  }

  @Test
  void anEntryIsAboutTheInstanceThatHasTheHistoryOfItsNode() {
    cib.resources(cloned("webs", primitive("web")));
    cib.ran("n1", "web", "start=0").ran("n2", "web", "start=0");
    LedgerNameResolver subjects = ledger.read().subjects();
    assertEquals(
        List.of("web:0", "web:1", "web:0"),
        Stream.of("n1", "n2", "n3")
            .map(node -> subjects.on("web", subjects.node(new NodeName(node))).orElseThrow().id())
            .toList());
  }

  private String sorted(String entries) {
    LedgerEntriesForPlanning underWay = ledger.entries(entries).read();
    return Streams.concat(
            underWay.migrations().stream()
                .map(one -> "migrates " + tasks(one.entries()) + " " + one.change()),
            underWay.possiblyActive().stream()
                .map(one ->
                    "uncertain "
                        + tasks(one.entries())
                        + " on "
                        + one.openNodes(underWay)
                        + (one.mayBePromoted(underWay) ? " promoted" : "")),
            underWay.single().stream().map(one -> "runs " + one.call().operation()))
        .collect(joining(", "));
  }

  private static List<String> tasks(List<LedgerEntry> entries) {
    return entries.stream().map(one -> one.call().operation()).toList();
  }
}
