package io.systole.scheduler.underway;

import static io.systole.scheduler.underway.LedgerCib.words;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.history.Claim;
import io.systole.scheduler.state.Node;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler probes an unexplained claim, or counts its resource as active. */
class ClaimSortingTest {
  private static final String PROBE = "1:1:7:00000000-0000-0000-0000-000000000000";

  private final LedgerCib ledger = new LedgerCib(primitive("vm"));
  private final CibBuilder cib = ledger.cib;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                  | probes n1
          monitor n1 open     | probes n1
          stop n1 open        | ''
          start n1 lost       | ''
          migrate_to n1 open  | ''
          """)
  void theLedgerExplainsAClaimByAChangeOfTheRole(String entries, String wanted) {
    ledger.entries(entries).claim("vm", "n1", Claim.Role.STARTED);
    assertEquals(wanted, sorted());
  }

  @Test
  void aMigrationDoesNotExplainTheClaimOfASourceThatIsDown() {
    cib.state("n1", LedgerCib.DOWN);
    ledger.entries("migrate_from n2 open");
    ledger.claim("vm", "n1", Claim.Role.LEFT).claim("vm", "n2", Claim.Role.STARTED);
    assertEquals("assumes n1", sorted());
  }

  @Test
  void theFencingOfALostNodeEndsItsClaim() {
    cib.lost("n1");
    ledger.claim("vm", "n1", Claim.Role.STARTED);
    assertEquals("", sorted());
  }

  @Test
  void aLostInstanceCountsAsActiveIfItsCloneIsNotified() {
    cib.resources(cloned("webs", primitive("web"), "notify=true")).lost("n1");
    ledger.claim("web", "n1", Claim.Role.STARTED);
    assertEquals("assumes n1", sorted());
  }

  @Test
  void aRunningResourceNeedsNoProbeBesideAnEntry() {
    cib.ran("n1", "vm", "start=0");
    ledger.entries("monitor n2 open").claim("vm", "n1", Claim.Role.STARTED);
    assertEquals("", sorted());
  }

  @Test
  void onlyAClaimOfAnyResourceMakesANodeUnheard() {
    ledger.claim("vm", "n1", Claim.Role.STARTED).claim(Claim.ANY, "n2", Claim.Role.STARTED);
    assertEquals(
        List.of("n2"), OpenClaims.of(ledger.read()).unheard().stream().map(Node::name).toList());
  }

  @Test
  void aClaimBelongsToAConfiguredInstance() {
    cib.resources(cloned("webs", primitive("web"), "clone-max=1"));
    cib.ran("n1", "web", "start=0").ran("n2", "web", "monitor=7");
    ledger.claim("web", "n2", Claim.Role.STARTED);
    assertEquals("web:0", OpenClaims.of(ledger.read()).probed().getFirst().resource().id());
  }

  @Test
  void aDoubtedClaimIsNotProbed() {
    ledger.claim("vm", "n1", Claim.Role.STARTED).claim("vm", "n2", Claim.Role.STARTED);
    OpenClaims claims = OpenClaims.of(ledger.read());
    assertEquals(
        "probes n2, assumes n1", words(claims.assumingActive(claims.probed().subList(0, 1))));
  }

  /** A claim of the promoted role is one that no history of a plain primitive shows. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | start=0 demote=1! | ''
          false | start=0 demote=1! | assumes n1
          """)
  void aFailureThatLeavesAClaimIsRecoveredFromOrCounts(
      boolean managed, String history, String wanted) {
    cib.set("vm", "is-managed=" + managed).ran("n1", "vm", history);
    ledger.claim("vm", "n1", Claim.Role.PROMOTED);
    assertEquals(wanted, sorted());
  }

  @ParameterizedTest
  @CsvSource({"monitor, assumes n1", "stop, probes n1"})
  void anExpiredFailureLeavesItsClaim(String task, String wanted) {
    cib.set("vm", "failure-timeout=1s").ran("n2", "vm", "start=0");
    cib.ran(
        "n1", "vm", task + "=1@100", "transition-key=" + PROBE, "transition-magic=0:1;" + PROBE);
    ledger.claim("vm", "n1", Claim.Role.STARTED);
    assertEquals(wanted, sorted());
    cib.set("vm", "is-managed=false");
    assertEquals(wanted, sorted());
  }

  @Test
  void aManagedResourceWithoutARecoveryIsProbed() {
    cib.set("vm", "failure-timeout=1s").ran("n1", "vm", "start=0 stop=1@100");
    ledger.claim("vm", "n1", Claim.Role.PROMOTED);
    assertEquals("probes n1", sorted());
  }

  @Test
  void anIgnoredFailureRefutesAClaim() {
    cib.resources(withPolicy("demote", "ignore"));
    cib.set("db", "is-managed=false").ran("n1", "db", "start=0 demote=1!");
    ledger.claim("db", "n1", Claim.Role.PROMOTED);
    assertEquals("probes n1", sorted());
  }

  @Test
  void aFailedStopExplainsAClaim() {
    cib.resources(withPolicy("stop", "block")).ran("n1", "db", "start=0 stop=1!");
    cib.underWay("n2", "db", "monitor");
    ledger.claim("db", "n1", Claim.Role.STARTED);
    assertEquals("", sorted());
  }

  @ParameterizedTest
  @CsvSource({"n1, probes n1", "n2, ''"})
  void aDeletedResourceIsProbedWhereAnExecutorReportsIt(String node, String wanted) {
    cib.ran("n3", "gone", "monitor=7");
    ledger.reported("gone", node).claim("gone", "n1", Claim.Role.STARTED);
    assertEquals(wanted, sorted());
  }

  @Test
  void aClaimIsOfOneResourceOnOneNode() {
    LedgerEntriesForPlanning underWay = ledger.claim("vm", "n1", Claim.Role.STARTED).read();
    assertEquals(
        List.of(true, false, false),
        List.of(
            underWay.isClaimed("vm", "N1"),
            underWay.isClaimed("vm", "n2"),
            underWay.isClaimed("db", "n1")));
  }

  private static String withPolicy(String task, String onFail) {
    return "<primitive id='db' class='ocf' provider='test' type='plain'>"
        + "<meta_attributes id='db-meta'></meta_attributes><operations>"
        + "<op id='o' name='%s' interval='0' on-fail='%s'/>".formatted(task, onFail)
        + "</operations></primitive>";
  }

  private String sorted() {
    return words(OpenClaims.of(ledger.read()));
  }
}
