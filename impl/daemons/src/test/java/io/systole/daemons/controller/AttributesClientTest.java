package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the controller's connection to the attribute manager. */
class AttributesClientTest extends DaemonClientTests {

  private static final Element UPDATE =
      Element.of("update", "node", "n2", "name", "a", "value", "1", "essential", "true");
  private static final Element PURGE = Element.of("purge", "node", "n2");

  AttributesClientTest() {
    super("attributes");
  }

  @BeforeEach
  void subscribe() throws InterruptedException {
    daemon.answer(
        "subscribe",
        Element.of("attributes")
            .plus(Element.of("attribute", "node", "n2", "name", "a", "value", "0"))
            .plus(Element.of("attribute", "node", "n2", "name", "deleted")));
    assertEquals(
        new ControllerEvent.AttributesTold(
            ImmutableSortedMap.of(OTHER, ImmutableSortedMap.of("a", "0"))),
        heard.next());
    assertEquals(new ControllerEvent.Connected(LocalDaemon.ATTRIBUTES), heard.next());
  }

  @Test
  void valuesAndDeletionsAreTold() throws Exception {
    Element deleted = Element.of("attribute-changed", "node", "n2", "name", "a");
    daemon.tell(deleted.with("value", "1"));
    daemon.tell(deleted);
    assertEquals(new ControllerEvent.AttributeChanged(OTHER, "a", Optional.of("1")), heard.next());
    assertEquals(new ControllerEvent.AttributeChanged(OTHER, "a", Optional.empty()), heard.next());
  }

  @Test
  void changesArePassedOnInOrder() throws Exception {
    change();
    assertChanged();
  }

  @Test
  void changesWaitForAManagerThatIsAway() throws Exception {
    daemon.close();
    assertEquals(new ControllerEvent.Disconnected(LocalDaemon.ATTRIBUTES), heard.next());
    change();
    daemon = play();
    subscribe();
    assertChanged();
  }

  private void change() {
    onLoop(() -> {
      clients.attributes().purge(new ControllerEffect.PurgeAttributes(OTHER));
      clients
          .attributes()
          .update(new ControllerEffect.UpdateAttribute(OTHER, "a", Optional.of("1")));
    });
  }

  private void assertChanged() throws InterruptedException {
    assertEquals(PURGE, daemon.asked("purge").body());
    assertEquals(UPDATE, daemon.asked("update").body());
  }
}
