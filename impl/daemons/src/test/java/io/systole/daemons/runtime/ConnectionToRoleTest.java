package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.ipc.IpcException;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The other role is faster than the thread that asks, or stays away. */
final class ConnectionToRoleTest
    implements ConnectionToRole.Listener, ConnectionToRole.ReplyHandler {
  private final List<String> heard = new ArrayList<>();
  private ManualNode node;
  private PlayedRole other;
  private ConnectionToRole link;

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(1));
    other = node.played("attributes");
    link = ConnectionToRole.open(node, "attributes", this);
  }

  @Test
  void aReplyPrecedesALaterEvent() throws Exception {
    other.answers("subscribe", Element.of("attributes"));
    other.afterEachRequest(() -> other.publish(Element.of("attribute-changed")));
    assertEquals(List.of("attributes", "attribute-changed"), subscribe());
  }

  @Test
  void aRequestFailsBeforeTheConnectionEnds() throws Exception {
    other.afterEachRequest(other::vanish);
    assertEquals(List.of("failed", "disconnected"), subscribe());
  }

  @Test
  void aRoleThatIsLongAwayIsAskedRarelyAndStillFoundSoon() {
    stayAway(Duration.ofMinutes(1));
    int before = other.attempts();
    node.driver().pass(Duration.ofMinutes(1));
    assertEquals(30, other.attempts() - before);
    assertIsFoundWithin(Duration.ofSeconds(2));
  }

  @Test
  void aShortAbsenceEndsAtOnceAlsoAfterALongOne() {
    stayAway(Duration.ofMinutes(10));
    assertIsFoundWithin(Duration.ofSeconds(2));
    stayAway(Duration.ofSeconds(4));
    assertIsFoundWithin(Duration.ofMillis(200));
  }

  private void stayAway(Duration time) {
    node.driver().settle();
    other.vanish();
    node.driver().pass(time);
    assertFalse(link.isConnected());
  }

  private void assertIsFoundWithin(Duration time) {
    other.comeBack();
    node.driver().pass(time);
    assertTrue(link.isConnected());
  }

  private List<String> subscribe() throws InterruptedException {
    node.driver().until(() -> heard.size() == 2);
    return heard;
  }

  @Override
  public void connected() {
    link.request(Element.of("subscribe"), this);
  }

  @Override
  public void replied(Element answer) {
    heard.add(answer.name());
  }

  @Override
  public void failed(IpcException reason) {
    heard.add("failed");
  }

  @Override
  public void event(Element body) {
    heard.add(body.name());
  }

  @Override
  public void disconnected(IpcException reason) {
    heard.add("disconnected");
  }
}
