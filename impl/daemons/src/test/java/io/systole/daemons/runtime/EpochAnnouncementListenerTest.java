package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.testing.roles.Inbox;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Timeouts.HANG_SECONDS)
final class EpochAnnouncementListenerTest {

  private static final NodeName NODE = new NodeName("node1");
  private static final Epoch SEVEN = new Epoch(7, new NodeName("node2"));
  private static final Epoch EIGHT = new Epoch(8, new NodeName("node3"));

  private final Inbox<Epoch> seen = new Inbox<>();
  private final Engine engine = new Engine();
  private RoleNode node;
  private RoleContext context;

  @BeforeEach
  void begin(@TempDir Path folder) throws Exception {
    node = RoleNode.in(folder, NODE.value(), (_, _, _) -> engine);
    node.timers().skip("join");
    context = node.context("test");
  }

  @AfterEach
  void end() {
    node.close();
  }

  @Test
  void whatADcSaysIsHeardAndWhatIsNoEpochIsPassedOver() throws InterruptedException {
    try (EpochAnnouncementListener _ = EpochAnnouncementListener.join(context, seen::add)) {
      EngineListener listener = engine.joined();
      listener.delivered(NODE, Element.of("nonsense"));
      listener.delivered(NODE, Element.of("epoch", "epoch", "-1", "coordinator", ""));
      listener.delivered(SEVEN.coordinator(), EpochMessage.of(SEVEN));
      assertEquals(SEVEN, seen.next());
    }
  }

  @Test
  void theGroupIsJoinedAgainWhenTheEngineWasLostOrWasNotThere() throws InterruptedException {
    engine.refusals.set(2);
    try (EpochAnnouncementListener _ = EpochAnnouncementListener.join(context, seen::add)) {
      engine.joined().disconnected("the test says so");
      engine.joined().delivered(EIGHT.coordinator(), EpochMessage.of(EIGHT));
      assertEquals(EIGHT, seen.next());
    }
  }

  @Test
  void aRoleThatJoinsAsksForTheEpoch() throws InterruptedException {
    try (EpochAnnouncementListener _ = EpochAnnouncementListener.join(context, seen::add)) {
      EngineListener listener = engine.joined();
      ImmutableSortedSet<NodeName> all = ImmutableSortedSet.of(NODE);
      listener.viewChanged(new View(new ViewId(1, NODE), all, all, 1, true));
      assertEquals(EpochMessage.WANTED, engine.sent.take());
      listener.delivered(NODE, EpochMessage.WANTED);
      listener.delivered(SEVEN.coordinator(), EpochMessage.repeated(SEVEN));
      assertEquals(SEVEN, seen.next());
    }
  }

  /** Delivers the test's messages to every listener that joins. */
  private static final class Engine implements ClusterEngine {

    final AtomicInteger refusals = new AtomicInteger();
    final BlockingQueue<Element> sent = new LinkedBlockingQueue<>();
    private final Inbox<EngineListener> listeners = new Inbox<>();

    EngineListener joined() throws InterruptedException {
      return listeners.next();
    }

    @Override
    public NodeName self() {
      return NODE;
    }

    @Override
    public Group join(String group, EngineListener listener) throws EngineException {
      if (refusals.getAndDecrement() > 0) {
        throw new EngineException("not yet");
      }
      listeners.add(listener);
      return new Group() {
        @Override
        public void multicast(Element message) {
          sent.add(message);
        }

        @Override
        public void close() {
          // There is nothing to give back.
        }
      };
    }

    @Override
    public void close() {
      // There is nothing to give back.
    }
  }
}
