package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.systole.kernel.Epoch;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the controller's connection to the fencer. */
class FencerClientTest extends DaemonClientTests {

  private static final ControllerEffect.Fence FENCE =
      new ControllerEffect.Fence(EPOCH, OTHER, "off", Duration.ofSeconds(9));
  private static final Element REQUEST =
      underEpoch("fence", "target", "n2", "action", "off", "timeout-millis", "9000");

  FencerClientTest() {
    super("fencer");
  }

  @BeforeEach
  void subscribe() throws InterruptedException {
    daemon.answer("subscribe", Element.of("subscribed"));
    assertEquals(new ControllerEvent.Connected(LocalDaemon.FENCER), heard.next());
  }

  @ParameterizedTest
  @CsvSource({"ok, true", "failed, false", "pending, false"})
  void onlyOkIsASuccess(String status, boolean succeeded) throws Exception {
    onLoop(() -> clients.fencer().fence(FENCE));
    assertEquals(REQUEST, daemon.answer("fence", Element.of("fenced", "status", status)));
    assertEnded(succeeded);
  }

  @Test
  void aRefusalIsAFailure() throws Exception {
    onLoop(() -> clients.fencer().fence(FENCE));
    daemon.refuse("fence", "not-configured");
    assertEnded(false);
  }

  @Test
  void theDelayIsPassedOn() throws Exception {
    Duration delay = Duration.ofSeconds(4);
    var delayed = new ControllerEffect.Fence(EPOCH, OTHER, "off", FENCE.timeout(), delay);
    onLoop(() -> clients.fencer().fence(delayed));
    assertEquals(REQUEST.with("delay-millis", "4000"), daemon.asked("fence").body());
  }

  @Test
  void anEarlyFencingThatIsRefusedHasNotFailed() throws Exception {
    onLoop(() -> clients.fencer().fenceEarly(FENCE));
    assertEquals(REQUEST.with("early", "true"), daemon.refuse("fence", "other-fencing"));
    assertEquals(new ControllerEvent.EarlyFencingDeclined(EPOCH, OTHER), heard.next());
  }

  @ParameterizedTest
  @CsvSource({
    "ok, controller, n1, true, true",
    "failed, controller, n1, false, true",
    "ok, controller, n3, true, false",
    "ok, stonith_admin, n1, true, false"
  })
  void aResultSaysWhoseItIs(
      String status, String client, String node, boolean succeeded, boolean own) throws Exception {
    daemon.tell(fenced(status, client).with("client-node", node));
    assertEquals(
        new ControllerEvent.FencingHeard(OTHER, "off", succeeded, Optional.of(EPOCH), own),
        heard.next());
  }

  @Test
  void onlyTheClustersSuccessesAgainstThatNodeAreCounted() throws Exception {
    Element ok = fenced("ok", "controller");
    Element other = ok.with("finished", "1");
    Element history =
        Element.of("fence-operations")
            .plus(ok.with("finished", "70"))
            .plus(other.with("status", "failed"))
            .plus(other.with("client", "stonith_admin"))
            .plus(other.with("action", "on"))
            .plus(other.with("target", "n3"));
    assertEquals(List.of(Duration.ofSeconds(30)), FencerClient.ages(history, OTHER, 100));
    daemon.tell(ok);
    daemon.answer("fence-history", history);
    var remembered = heard.next(ControllerEvent.FencingsRemembered.class);
    assertEquals(OTHER, remembered.target());
    assertEquals(1, remembered.ago().size());
  }

  @Test
  void theGreaterEpochOfAFencerThatRefusesIsAskedFor() throws Exception {
    onLoop(() ->
        clients.fencer().push(new ControllerEffect.PushDevices(EPOCH, Element.of("devices"))));
    assertEquals(underEpoch("devices"), daemon.refuse("devices", "stale-epoch"));
    daemon.answer(
        "fence-history", Element.of("fence-operations", "epoch", "9", "coordinator", "n2"));
    assertEquals(new ControllerEvent.EpochRefused(EPOCH, new Epoch(9, OTHER)), heard.next());
  }

  @Test
  void aLostFencerIsToldAndIsNoResult() throws Exception {
    onLoop(() -> clients.fencer().fence(FENCE));
    daemon.asked("fence");
    daemon.close();
    assertEquals(new ControllerEvent.Disconnected(LocalDaemon.FENCER), heard.next());
    daemon = play();
    subscribe();
  }

  private static Element fenced(String status, String client) {
    return underEpoch(
        "fenced", "target", "n2", "action", "off", "status", status, "client", client);
  }

  private void assertEnded(boolean succeeded) throws InterruptedException {
    var ended = assertInstanceOf(ControllerEvent.FenceEnded.class, heard.next());
    assertEquals(
        List.of(EPOCH, OTHER, "off", succeeded),
        List.of(ended.epoch(), ended.target(), ended.action(), ended.succeeded()));
  }
}
