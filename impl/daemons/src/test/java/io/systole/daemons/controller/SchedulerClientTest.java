package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.cib.edit.PatchCodec;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the controller's connection to the scheduler. */
class SchedulerClientTest extends DaemonClientTests {

  private static final Element FIRST = Cib.empty().root();
  private static final Element SECOND = FIRST.with("have-quorum", "1");
  private static final Element GRAPH = Element.of("transition_graph");

  private final FailureTimeBroadcaster ages =
      new FailureTimeBroadcaster(OTHER, () -> Duration.ZERO, _ -> {});

  SchedulerClientTest() {
    super("scheduler");
  }

  @BeforeEach
  void askOnce() throws InterruptedException {
    assertEquals(new ControllerEvent.Connected(LocalDaemon.SCHEDULER), heard.next());
    ask(1, FIRST);
    assertPlanned(1, FIRST);
  }

  @Test
  void aSchedulerThatHasAnotherCibGetsTheWholeOne() throws Exception {
    ask(2, SECOND);
    Element patch = daemon.refuse("schedule", SchedulerRole.OTHER_CIB.code());
    assertEquals(PatchCodec.DIFF, patch.children().getFirst().name());
    assertPlanned(2, SECOND);
  }

  @Test
  void aFailureIsToldAndTheNextQuestionIsWhole() throws Exception {
    ask(2, SECOND);
    daemon.refuse("schedule", "internal-error");
    assertEquals(new ControllerEvent.ScheduleFailed(2, "no"), heard.next());
    ask(3, SECOND);
    assertPlanned(3, SECOND);
  }

  private void ask(long number, Element cib) {
    onLoop(() -> clients.scheduler().ask(new ControllerEffect.AskScheduler(number, cib), ages));
  }

  private void assertPlanned(long number, Element wholeCib) throws InterruptedException {
    Element request = daemon.answer("schedule", GRAPH);
    assertEquals(List.of(wholeCib), request.children());
    long now = Long.parseLong(request.attribute("now", ""));
    assertEquals(new ControllerEvent.Scheduled(number, GRAPH, now), heard.next());
  }
}
