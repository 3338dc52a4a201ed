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
import io.systole.xml.Element;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class EpochGroupTest {

  private static final NodeName NODE = new NodeName("node1");
  private static final Epoch SEVEN = new Epoch(7, new NodeName("node2"));
  private static final Epoch EIGHT = new Epoch(8, new NodeName("node3"));

  private final BlockingQueue<Epoch> seen = new LinkedBlockingQueue<>();
  private final Engine engine = new Engine();
  private final BareContext context = new BareContext(engine);

  @BeforeEach
  void begin() {
    context.thread().start();
    context.log().setLevel(Level.OFF);
  }

  @AfterEach
  void end() {
    context.loop().stop();
  }

  private Epoch next() throws InterruptedException {
    Epoch epoch = seen.poll(20, TimeUnit.SECONDS);
    if (epoch == null) {
      throw new AssertionError("no epoch was seen");
    }
    return epoch;
  }

  @Test
  void whatADcSaysIsHeardAndWhatIsNoEpochIsPassedOver() throws InterruptedException {
    try (EpochGroup _ = EpochGroup.join(context, seen::add)) {
      EngineListener listener = engine.joined();
      listener.delivered(NODE, Element.of("nonsense"));
      listener.delivered(NODE, Element.of("epoch", "epoch", "-1", "coordinator", ""));
      listener.delivered(SEVEN.coordinator(), EpochMessage.of(SEVEN));
      assertEquals(SEVEN, next());
    }
  }

  @Test
  void theGroupIsJoinedAgainWhenTheEngineWasLostOrWasNotThere() throws InterruptedException {
    engine.refusals.set(2);
    try (EpochGroup _ = EpochGroup.join(context, seen::add)) {
      engine.joined().disconnected("the test says so");
      engine.joined().delivered(EIGHT.coordinator(), EpochMessage.of(EIGHT));
      assertEquals(EIGHT, next());
    }
  }

  @Test
  void aRoleThatJoinsAsksForTheEpoch() throws InterruptedException {
    try (EpochGroup _ = EpochGroup.join(context, seen::add)) {
      EngineListener listener = engine.joined();
      ImmutableSortedSet<NodeName> all = ImmutableSortedSet.of(NODE);
      listener.viewChanged(new View(new ViewId(1, NODE), all, all, 1, true));
      assertEquals(EpochMessage.WANTED, engine.sent.take());
      listener.delivered(NODE, EpochMessage.WANTED);
      listener.delivered(SEVEN.coordinator(), EpochMessage.repeated(SEVEN));
      assertEquals(SEVEN, next());
    }
  }

  /** Delivers the test's messages to every listener that joins. */
  private static final class Engine implements ClusterEngine {

    final AtomicInteger refusals = new AtomicInteger();
    final BlockingQueue<Element> sent = new LinkedBlockingQueue<>();
    private final BlockingQueue<EngineListener> listeners = new LinkedBlockingQueue<>();

    EngineListener joined() throws InterruptedException {
      EngineListener listener = listeners.poll(20, TimeUnit.SECONDS);
      if (listener == null) {
        throw new AssertionError("nobody joined");
      }
      return listener;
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
