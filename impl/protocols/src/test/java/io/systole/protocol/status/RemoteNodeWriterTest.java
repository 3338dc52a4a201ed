package io.systole.protocol.status;

import static io.systole.protocol.status.RemoteSteps.REMOTE;
import static io.systole.protocol.status.RemoteSteps.connection;
import static io.systole.protocol.status.RemoteSteps.host;
import static io.systole.protocol.status.RemoteSteps.member;
import static io.systole.protocol.status.RemoteSteps.modified;
import static io.systole.protocol.status.RemoteSteps.remote;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.edit.CibEdit;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The edits that the host of a connection makes to the state of its remote node. */
class RemoteNodeWriterTest {
  private static final String UP = "in_ccm='true' node_fenced='0' connection_host='n1'";
  private static final String START =
      "<lrm_rsc_op id='db_last_0' operation='start' interval='0' call-id='8' rc-code='0'/>";
  private static final String MONITOR =
      "<lrm_rsc_op id='db_monitor_5' operation='monitor' interval='5' call-id='9' rc-code='0'/>";
  private static final String DB = "<lrm_resource id='db'>" + START + MONITOR + "</lrm_resource>";

  @Test
  void aStartMarksTheNodeAsUpAndDropsItsHistory() throws Exception {
    assertEquals(
        List.of(modified(UP + " connection_key='k'"), HistoryEdits.dropAll("r")),
        RemoteNodeWriter.after(member(remote("", "")), Xml.parse(connection("start", 0))));
  }

  @Test
  void theClaimsOfARemoteNodeAreWrittenWithTheStartOfItsConnection() throws Exception {
    Element claim = Element.of("lrm_resource", "id", "db", "claim", "promoted");
    Element start = Xml.parse(connection("start", 0));

    assertEquals(
        List.of(
            modified(UP + " connection_key='k'"),
            HistoryEdits.dropAll("r"),
            HistoryEdits.add("r", REMOTE, claim)),
        RemoteNodeWriter.after(
            member(remote("", "")), start.plus(Element.of("remote-node").plus(claim))));
  }

  @Test
  void anEntryOtherThanTheLastOperationChangesNothing() throws Exception {
    Element result = Xml.parse(connection("start", 0).replace("r_last_0", "r_last_failure_0"));

    assertEquals(List.of(), RemoteNodeWriter.after(member(remote("", DB)), result));
  }

  @Test
  void aHandoverDropsTheMonitorsOnly() throws Exception {
    assertEquals(
        List.of(modified(UP), HistoryEdits.remove(Xml.parse(MONITOR))),
        RemoteNodeWriter.after(member(remote("", DB)), Xml.parse(connection("migrate_from", 0))));
  }

  @Test
  void theStopOfTheHostDisconnectsAndPurges() throws Exception {
    StatusStep step = member(remote(UP, ""));

    assertEquals(
        List.of(modified("in_ccm='false'")),
        RemoteNodeWriter.after(step, Xml.parse(connection("stop", 0))));
    assertEquals(List.of(new StatusEffect.PurgeAttributes(REMOTE)), step.end().effects());
  }

  @ParameterizedTest
  @CsvSource({"start, 1, remote", "monitor, 0, remote", "stop, 0, remote", "start, 0, Dummy"})
  void otherResultsChangeNothing(String operation, int rc, String type) throws Exception {
    StatusStep step = member(remote("connection_host='n2'", ""));
    Element result = Xml.parse(connection(operation, rc)).with("type", type);

    assertEquals(List.of(), RemoteNodeWriter.after(step, result));
    assertEquals(List.of(), step.end().effects());
  }

  @ParameterizedTest
  @CsvSource({"5, 0, true", "0, 0, false", "5, 2, false"})
  void anAgentThatHasRunEndsTheMarkOfAFencing(int fenced, int status, boolean ends)
      throws Exception {
    StatusStep step = member(remote("node_fenced='" + fenced + "'", ""));

    assertEquals(
        ends ? Optional.of(modified("in_ccm='true' node_fenced='0'")) : Optional.empty(),
        RemoteNodeWriter.alive(step, REMOTE, Xml.parse(connection("start", status))));
  }

  @Test
  void anOrderForAConnectionContinuesTheNumbersOfCalls() throws Exception {
    StatusStep step = member(remote(UP, DB));
    String order =
        "<rsc_op><primitive id='r' class='ocf' provider='pacemaker' type='%s'/>%s</rsc_op>";
    Element other = Xml.parse(order.formatted("Dummy", ""));

    assertEquals(
        Xml.parse(order.formatted("remote", "<attributes a='b' CRM_meta_last_remote_call='9'/>")),
        RemoteNodeWriter.numbered(
            step.cib(), Xml.parse(order.formatted("remote", "<attributes a='b'/>"))));
    assertEquals(other, RemoteNodeWriter.numbered(step.cib(), other));
  }

  @Test
  void aNewConnectionKeepsWhatNoProbeWouldFind() throws Exception {
    Element db = Xml.parse(DB);
    assertEquals(
        HistoryEdits.add("r", REMOTE, db.withChildren(db.children().subList(0, 1))),
        RemoteNodeWriter.after(member(remote("", DB)), Xml.parse(connection("start", 0)))
            .getLast());
  }

  @ParameterizedTest
  @CsvSource({
    // The CIB has the start, the host, the mark of a fencing; connected; edits of start and merge.
    "false, n2, 0, true, true, true",
    "false, n2, 0, false, false, false",
    "true, n1, 0, true, false, true",
    "true, n1, 0, false, false, true",
    "true, n1, 5, true, false, false",
    "true, n2, 0, true, false, false"
  })
  void aWholeHistoryAddsTheResultsThatTheCibLacks(
      boolean seen, String holder, int fenced, boolean connected, boolean starts, boolean merges)
      throws Exception {
    String state = "connection_host='%s' node_fenced='%d'".formatted(holder, fenced);
    StatusStep step = member(host(seen ? connection("start", 0) : "") + remote(state, DB));
    Element told =
        Xml.parse(
            "<lrm_resources>%s<remote-node id='r' connected='%s'>%s</remote-node></lrm_resources>"
                .formatted(connection("start", 0), connected, DB));
    List<CibEdit> expected = new ArrayList<>();
    if (starts) {
      expected.addAll(RemoteNodeWriter.after(step, Xml.parse(connection("start", 0))));
    }
    if (merges) {
      expected.add(modified("connection_host='n1'"));
      expected.add(HistoryEdits.remove(Xml.parse(MONITOR)));
      expected.add(HistoryEdits.add("r", REMOTE, Xml.parse(DB)));
    }

    assertEquals(expected, RemoteNodeWriter.reconciled(step, told));
  }
}
