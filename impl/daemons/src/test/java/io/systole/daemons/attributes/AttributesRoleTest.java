package io.systole.daemons.attributes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.protocol.attributes.DeletedAttributeSweeper;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two attribute managers with real sockets. */
class AttributesRoleTest {

  private static final Element ALL = Element.of("attributes");

  @TempDir private Path folder;

  private final MemoryCluster bus = new MemoryCluster();
  private RoleNode n1;
  private RoleNode n2;

  @BeforeEach
  void start() throws Exception {
    n1 = RoleNode.in(folder, "n1", bus).start(AttributesRole::new);
    n2 = RoleNode.in(folder, "n2", bus).start(AttributesRole::new);
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
  }

  @Test
  void changesReachAllAndIncrementsAreCounted() throws Exception {
    n2.ask(Element.of("subscribe"));
    assertEquals("updated", n1.ask(update("fail-count-a", "value++")).name());
    assertEquals("updated", n1.ask(update("fail-count-a", "value++")).name());
    assertEquals(Optional.of("1"), n2.event("attribute-changed").attribute("value"));
    Element second = n2.event("attribute-changed");
    assertEquals(
        Element.of("attribute-changed", "node", "n9", "name", "fail-count-a", "value", "2"),
        second);
  }

  @Test
  void settingOrDeletingAPromotionScoreEndsItsHold() throws Exception {
    n1.ask(update("#hold-a", "true"));
    n1.ask(update("#hold-b", "true"));
    n1.ask(update("#hold-c", "true"));
    n1.ask(update("master-a", "5"));
    n1.ask(update("master-b", "").without("value"));
    n2.askUntil(
        ALL,
        all ->
            all.children().stream()
                .map(one -> one.attribute("name", ""))
                .toList()
                .equals(List.of("#hold-c", "master-a")));
  }

  @Test
  @Tag("slow")
  void allManagersForgetDeletions() throws Exception {
    Element withDeleted = ALL.with("deleted", "true");
    for (int i = 0; i < DeletedAttributeSweeper.BATCH; i++) {
      n2.ask(update("a" + i, "1"));
      n2.ask(update("a" + i, "").without("value"));
      if (i == 0) {
        assertEquals(
            List.of(Element.of("attribute", "node", "n9", "name", "a0")),
            n2.ask(withDeleted).children());
      }
    }
    n2.askUntil(withDeleted, all -> all.children().isEmpty());
    n1.askUntil(withDeleted, all -> all.children().isEmpty());
  }

  @Test
  void purgeRemovesWhatANodeHad() throws Exception {
    n1.ask(update("a", "1"));
    n2.askUntil(ALL, a -> a.children().size() == 1);
    assertEquals("purged", n2.ask(Element.of("purge", "node", "n9")).name());
    n1.askUntil(ALL, a -> a.children().isEmpty());
  }

  @Test
  void restartedManagerLearnsTheValues() throws Exception {
    n1.ask(update("a", "1"));
    n2.askUntil(ALL, a -> a.children().size() == 1);
    n1.restart();
    Element all = n1.askUntil(ALL, a -> a.children().size() == 1);
    assertEquals(
        Element.of("attribute", "node", "n9", "name", "a", "value", "1"),
        all.children().getFirst());
  }

  @Test
  void ownValuesOutlastARestartAndNoReboot() throws Exception {
    n1.ask(update("a", "1").with("node", "n1"));
    n1.restart();
    assertEquals(1, n1.ask(Element.of("subscribe")).children().size());
    Files.delete(n1.socket("attributes").resolveSibling("agents/run-id"));
    n1.restart();
    assertEquals(List.of(), n1.ask(Element.of("subscribe")).children());
    n2.askUntil(ALL, all -> all.children().isEmpty());
  }

  /** A DC would empty the CIB of the values that it lacks. */
  @Test
  void aSubscriberWaitsForTheValuesOfTheOtherNodes() throws Exception {
    n1.ask(update("a", "1"));
    n2.askUntil(ALL, a -> a.children().size() == 1);
    bus.pause();
    n1.restart();
    CompletableFuture<Element> subscribed = n1.askAsync(Element.of("subscribe"));
    assertEquals(List.of(), n1.ask(ALL).children());
    bus.resume();
    assertEquals(1, Timeouts.await(subscribed).children().size());
  }

  @Test
  void aQueuedChangeIsAppliedWhenMessagesAreDeliveredAgain() throws Exception {
    n1.ask(update("a", "1"));
    bus.pause();
    try (IpcClient agent = IpcClient.connect(ClientOptions.of(n1.socket("attributes"), "a", "b"))) {
      agent.queue(update("b", "1"), ALL);
    }
    assertEquals(1, n1.ask(ALL).children().size());
    bus.resume();
    n2.askUntil(ALL, all -> all.children().size() == 2);
  }

  @Test
  void aManagerThatIsPutOutOfItsGroupEnds() throws Exception {
    bus.putOut(new NodeName("n1"), "attributes");
    assertTrue(n1.failures().next().toString().contains("cut off"));
  }

  @Test
  void nonsenseIsRefused() {
    for (Element bad :
        new Element[] {
          Element.of("update", "node", "", "name", "a", "value", "1"),
          Element.of("update", "node", "n9", "name", "", "value", "1"),
          Element.of("update", "node", "n9", "name", "a", "value", "x".repeat(5000)),
          Element.of("purge")
        }) {
      assertEquals(
          "bad-request", assertThrows(IpcException.class, () -> n1.ask(bad)).error().code());
    }
  }

  private static Element update(String name, String value) {
    return Element.of("update", "node", "n9", "name", name, "value", value);
  }

  @Test
  void aPrivateAttributeIsKnownToAllAndPublishedByNone() throws Exception {
    n2.ask(Element.of("subscribe"));
    n1.ask(update("lsn", "1").with("private", "true"));
    n1.ask(update("lsn", "2"));
    n1.ask(update("open", "3"));
    assertEquals(Optional.of("open"), n2.event("attribute-changed").attribute("name"));
    n2.restart();
    assertEquals(1, n2.ask(Element.of("subscribe")).children().size());
    assertEquals(2, n2.ask(ALL).children().size());
  }

  @Test
  void changesWithinTheDelayAreNotPublished() throws Exception {
    n2.ask(Element.of("subscribe"));
    n1.ask(update("ping", "1").with("delay", "3600000"));
    n1.ask(update("ping", "2"));
    n1.ask(update("soon", "3").with("delay", "20"));
    n2.timers().end("delay of an attribute", Duration.ofMillis(20));
    assertEquals(Optional.of("3"), n2.event("attribute-changed").attribute("value"));
    n1.ask(update("ping", "2").with("delay", "0"));
    assertEquals(Optional.of("2"), n2.event("attribute-changed").attribute("value"));
  }

  @Test
  void aRestartedManagerPublishesDelayedAttributesFromTheBeginning() throws Exception {
    n1.ask(update("ping", "1").with("delay", "3600000"));
    n2.restart();
    assertEquals(1, n2.ask(Element.of("subscribe")).children().size());
  }
}
