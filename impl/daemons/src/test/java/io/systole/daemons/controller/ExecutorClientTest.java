package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the controller's connection to the executor. */
class ExecutorClientTest extends DaemonClientTests {

  private static final TransitionKey KEY = new TransitionKey(1, 2, 0, "u");
  private static final Element OPERATION =
      Element.of("rsc_op")
          .plus(Element.of("primitive", "id", "a"))
          .plus(
              Element.of("attributes", "CRM_meta_operation", "status", "CRM_meta_interval", "300"));
  private static final Element EXECUTED =
      Element.of("executed", "transition-key", KEY.toString(), "rsc", "a", "rc-code", "7");

  ExecutorClientTest() {
    super("executor");
  }

  @BeforeEach
  void subscribe() throws InterruptedException {
    daemon.answer("subscribe", Element.of("subscribed"));
    assertEquals(new ControllerEvent.Connected(LocalDaemon.EXECUTOR), heard.next());
  }

  @Test
  void aResultHasItsExitStatusAndEntries() throws Exception {
    execute();
    assertEquals(
        underEpoch("execute").plus(OPERATION), daemon.answer("execute", Element.of("accepted")));
    Element entries = Element.of("lrm_resource", "id", "a").plus(Element.of("lrm_rsc_op"));
    daemon.tell(EXECUTED.with("operation", "start").plus(entries));
    assertEquals(new ControllerEvent.Executed(KEY, 7, entries), heard.next());
  }

  @Test
  void theListOfWatchesIsSentOnlyIfTheExecutorMayHaveAnother() throws Exception {
    Element list = Element.of("set-watches").plus(Element.of("primitive", "id", "a"));
    configure("false", 1);
    configure("true", 2);
    configure("true", 3);
    assertEquals(list, daemon.answer("set-watches", Element.of("accepted")));

    reconnect(Element.of("lrm_resources"));
    assertEquals(list, daemon.answer("set-watches", Element.of("accepted")));
    configure("false", 4);
    assertEquals(Element.of("set-watches"), daemon.answer("set-watches", Element.of("accepted")));

    reconnect(Element.of("lrm_resources", "watching", "true"));
    assertEquals(Element.of("set-watches"), daemon.answer("set-watches", Element.of("accepted")));
  }

  @Test
  void aResourceIsWatchedAgainAfterAWindowOfMaintenance() throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
                <resources><primitive id="a" class="lsb" type="a">
                <meta_attributes id="m"><nvpair id="p" name="monitor-on-evidence" value="true"/>
                </meta_attributes><meta_attributes id="window">
                <rule id="r"><date_expression id="d" operation="lt" end="1970-01-03"/></rule>
                <nvpair id="q" name="maintenance" value="true"/></meta_attributes>
                </primitive></resources><constraints/></configuration><status/></cib>
                """));
    onLoop(() -> clients.executor().watches().cibChanged(cib, 0));
    onLoop(() -> clients.executor().watches().cibChanged(cib, 1_000_000));
    assertEquals(
        Element.of("set-watches").plus(Element.of("primitive", "id", "a")),
        daemon.answer("set-watches", Element.of("accepted")));
  }

  private void reconnect(Element history) throws Exception {
    daemon.close();
    daemon = play();
    daemon.answer("subscribe", history);
  }

  private void configure(String watched, int revision) throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/>
                <resources><primitive id="a" class="lsb" type="a%d"><meta_attributes id="m">
                <nvpair id="p" name="monitor-on-evidence" value="%s"/>
                </meta_attributes></primitive></resources><constraints/></configuration><status/></cib>
                """
                    .formatted(revision, watched)));
    onLoop(() -> clients.executor().watches().cibChanged(cib, 0));
  }

  @Test
  void aNotificationHasAResultWithoutEntries() throws Exception {
    daemon.tell(EXECUTED.with("operation", "notify"));
    assertEquals(
        new ControllerEvent.Executed(KEY, 7, Element.of("lrm_resource", "id", "a")), heard.next());
  }

  @Test
  void aRefusedCancellationIsTold() throws Exception {
    cancel();
    daemon.refuse("cancel", "bad-request");
    assertEquals(KEY, assertInstanceOf(ControllerEvent.ExecuteRefused.class, heard.next()).key());
  }

  @Test
  void aDeletedResourceIsForgotten() throws Exception {
    daemon.tell(EXECUTED.with("operation", "delete"));
    assertEquals(new ControllerEvent.ResourceForgotten(KEY, "a"), heard.next());
  }

  @Test
  void aRefusedOrderIsTold() throws Exception {
    execute();
    daemon.refuse("execute", "bad-request");
    assertEquals(KEY, assertInstanceOf(ControllerEvent.ExecuteRefused.class, heard.next()).key());
  }

  @Test
  void anOrderThatCameTooLateHasNotFailed() throws Exception {
    execute();
    daemon.refuse("execute", "stale-transition");
    assertEquals(new ControllerEvent.OrderOutdated(KEY), heard.next());
    execute();
    daemon.refuse("execute", "stale-epoch");
    daemon.answer("executor-state", Element.of("state", "epoch", "9", "coordinator", "n2"));
    assertEquals(new ControllerEvent.EpochRefused(EPOCH, new Epoch(9, OTHER)), heard.next());
  }

  @Test
  void aCancellationNamesWhatRecurs() throws Exception {
    cancel();
    assertEquals(
        underEpoch("cancel", "rsc", "a", "operation", "status", "interval", "300"),
        daemon.answer("cancel", Element.of("cancelled")));
    assertEquals(new ControllerEvent.OperationCancelled(KEY), heard.next());
  }

  @Test
  void theHistoryIncludesRemoteNodes() throws Exception {
    Element history = Element.of("lrm_resources").plus(Element.of("lrm_resource", "id", "a"));
    onLoop(() -> clients.executor().askHistory(EPOCH));
    assertEquals(underEpoch("history", "remote-nodes", "true"), daemon.answer("history", history));
    assertEquals(new ControllerEvent.HistoryTold(history), heard.next());
  }

  @Test
  void aCleanupNamesTheFailure() throws Exception {
    Element failure = Element.of("lrm_rsc_op", "call-id", "4", "last-rc-change", "17");
    onLoop(() ->
        clients.executor().forgetFailure(new ControllerEffect.ForgetFailure(OTHER, "a", failure)));
    assertEquals(
        Element.of(
            "forget-failure", "node", "n2", "rsc", "a", "call-id", "4", "last-rc-change", "17"),
        daemon.answer("forget-failure", Element.of("failure-forgotten")));
  }

  private void cancel() {
    onLoop(() ->
        clients.executor().cancel(new ControllerEffect.CancelOperation(EPOCH, KEY, OPERATION)));
  }

  private void execute() {
    onLoop(() -> clients.executor().execute(new ControllerEffect.Execute(EPOCH, KEY, OPERATION)));
  }
}
