package io.systole.cib.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import io.systole.cib.alerts.AlertEvents;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The ledger and the pending entries give one list of operations. */
final class RunningOperationsTest {
  private static final String INTENT =
      "<intent id='1:2:0:dc' resource='db' task='start' node='n1' performer='n1' stage='open' timeout='9000' meta='m'/>";
  private static final String PENDING =
      "<lrm_rsc_op id='db_pending_start_0' operation='start' transition-key='1:2:0:dc' call-id='-1' op-status='-1'/>";
  private static final String RESULT =
      "<lrm_rsc_op id='db_last_0' operation='start' transition-key='1:2:0:dc' call-id='4' op-status='0' rc-code='0'/>";

  @Test
  void anOperationInBothPlacesCountsOnce() throws XmlException {
    Element both = cib(INTENT, PENDING);
    assertEquals(
        Duration.ofSeconds(9),
        Iterables.getOnlyElement(RunningOperations.in(both)).details().timeout());
    assertEquals(both, RunningOperations.asPending(both));
    assertEquals(cib("", ""), RunningOperations.removed(both));
  }

  @Test
  void aPendingEntryIsEnough() throws XmlException {
    assertEquals(1, ledger(cib("", PENDING)).size());
    assertFalse(
        RunningOperations.any(cib("", PENDING.replace("'start'", "'monitor' interval='5000'"))));
  }

  @Test
  void aResultEndsAnOperationBeforeTheLedgerDoes() throws XmlException {
    assertFalse(RunningOperations.any(cib(INTENT, PENDING + RESULT)));
    Element kept = cib(INTENT.replace("stage", "kept='true' stage"), RESULT);
    assertEquals(List.of(), RunningOperations.in(kept));
    assertEquals(LedgerEntry.Stage.DONE, ledger(kept).getFirst().stage());
  }

  @Test
  void recordPendingCountsOnlyForPacemakersView() throws XmlException {
    Element quiet = cib(INTENT + "<intent_meta id='m' record_pending='false'/>", "");
    assertEquals(quiet, RunningOperations.asInPacemaker(quiet));
    assertEquals(1, ResourceHistoryElements.pending(RunningOperations.asPending(quiet)).size());
    assertEquals(
        1,
        ResourceHistoryElements.pending(RunningOperations.asInPacemaker(cib(INTENT, ""))).size());
  }

  @Test
  void aPendingEntryCallsNoAlertAgent() throws XmlException {
    assertTrue(AlertEvents.operation(Xml.parse(RESULT), "n1").isPresent());
    assertTrue(AlertEvents.operation(Xml.parse(PENDING), "n1").isEmpty());
  }

  private static List<LedgerEntry> ledger(Element cib) {
    return LedgerSection.read(RunningOperations.inLedger(cib).child("status").orElseThrow());
  }

  private static Element cib(String ledger, String history) throws XmlException {
    return Xml.parse(
        "<cib><status><node_state id='1' uname='n1'><lrm><lrm_resources><lrm_resource id='db'>"
            + history
            + "</lrm_resource></lrm_resources></lrm></node_state><ledger>"
            + ledger
            + "</ledger></status></cib>");
  }
}
