package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.history.Claim;
import io.systole.kernel.NodeName;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Histories;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The claims that a migration from n1 to n2 leaves, if the histories do not show its end. */
class MigrationClaimsTest {
  private static final NodeName TARGET = new NodeName("n2");
  private static final String OLD = Histories.digest("size=1");

  private final LedgerCib ledger = new LedgerCib(primitive("vm", "allow-migrate=true"));
  private final CibBuilder cib = ledger.cib;

  @ParameterizedTest
  @CsvSource({"open, ''", "done, probes n2"})
  void theTargetIsProbedIfARefreshHasErasedTheArrival(String stage, String wanted) {
    ledger.entries("migrate_from n2 " + stage).claim("vm", "n2", Claim.Role.STARTED);
    assertEquals(wanted, sorted());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | migrate_from n2 done                    | migrate_to=0 | probes n1
          true  | migrate_from n2 done                    | monitor=0    | ''
          true  | migrate_from n2 open                    | migrate_to=0 | ''
          true  | migrate_from n2 done; stop n1 open kept | migrate_to=0 | ''
          false | migrate_from n2 done                    | migrate_to=0 | ''
          """)
  void aSourceInMaintenanceIsProbedOnceInPlaceOfItsStop(
      boolean maintenance, String entries, String last, String wanted) {
    cib.attribute("n1", "maintenance", "" + maintenance).ran("n1", "vm", last, "id=vm_last_0");
    ledger.entries(entries).claim("vm", "n1", Claim.Role.LEFT);
    assertEquals(wanted, sorted());
  }

  @ParameterizedTest
  @CsvSource({"STARTED, 0, probes n1", "LEFT, 0, ''", "STARTED, 1, ''"})
  void aSourceIsProbedIfOnlyItsHistoryShowsTheMigration(Claim.Role role, int rc, String wanted) {
    cib.ran("n1", "vm", "migrate_to:n1>n2=" + rc);
    ledger.claim("vm", "n1", role);
    assertEquals(wanted, sorted());
  }

  @ParameterizedTest
  @CsvSource({
    "monitor=1, 'assumes n2, assumes n1'",
    "monitor=7, 'probes n2, probes n1'",
    "stop=0, 'probes n2, probes n1'"
  })
  void bothEndsAreStoppedIfTheProbeOfTheSourceFails(String last, String wanted) {
    cib.ran("n1", "vm", last, "id=vm_last_0");
    ledger.claim(
        Claim.of("vm", TARGET, Claim.Role.STARTED, "")
            .delivered(Optional.of(new NodeName("n1")), Claim.Arrival.SETTLED));
    assertEquals(wanted, sorted());
  }

  @ParameterizedTest
  @CsvSource({"box, 'probes n2, probes g'", "other, probes g"})
  void theTargetIsProbedIfTheHistoryOfItsSourceEndsWithAMachine(String stopping, String wanted) {
    cib.resources(primitive("box", "remote-node=g"), primitive("other"));
    cib.ran("n1", "box", "start=0")
        .connected("n1", "g", "start=0")
        .underWay("n1", stopping, "stop");
    cib.ran("n2", "vm", "monitor=7@1").ran("g", "vm", "migrate_to:g>n2=1@2");
    ledger.claim(
        Claim.of("vm", TARGET, Claim.Role.STARTED, "")
            .delivered(Optional.of(new NodeName("g")), Claim.Arrival.SETTLED));
    assertEquals(wanted, sorted());
  }

  @Test
  void anExpiredFailureOfAMigrationLeavesAClaimToProbe() {
    cib.set("vm", "failure-timeout=1s").ran("n1", "vm", "migrate_to:n1>n2=1@100");
    ledger.claim("vm", "n1", Claim.Role.STARTED);
    assertEquals("probes n1", sorted());
  }

  @ParameterizedTest
  @CsvSource({"true, monitor=0, assumes n2", "false, monitor=0, ''", "true, start=0, ''"})
  void aResourceThatHasArrivedWithOldParametersIsRestarted(
      boolean migrates, String last, String wanted) {
    cib.change("true", "" + migrates).ran("n2", "vm", last);
    ledger.claim(Claim.of("vm", TARGET, Claim.Role.STARTED, OLD));
    assertEquals(wanted, sorted());
  }

  @Test
  void aResourceThatHasArrivedWithThePresentParametersRunsOn() {
    cib.ran("n2", "vm", "monitor=0", "op-digest=" + OLD);
    ledger.claim(Claim.of("vm", TARGET, Claim.Role.STARTED, Histories.digest()));
    assertEquals("", sorted());
  }

  @ParameterizedTest
  @CsvSource({
    "r, true, monitor=7, assumes n2",
    "r, false, monitor=7, ''",
    "r, true, stop=0, ''",
    "n1, true, monitor=7, ''"
  })
  void aRemoteSourceRemembersTheParametersAfterARestartOfAllNodes(
      String source, boolean reported, String last, String wanted) {
    cib.resources(LedgerCib.REMOTE).connected("n1", "r", "start=0");
    cib.ran(source, "vm", last, "op-digest=" + OLD).ran("n2", "vm", "monitor=0");
    if (reported) {
      ledger.reported("vm", source);
    }
    ledger.claim("vm", "n2", Claim.Role.STARTED);
    assertEquals(wanted, sorted());
  }

  private String sorted() {
    return LedgerCib.words(OpenClaims.of(ledger.read()));
  }
}
