package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.inquiry.LocalAnswers;
import io.systole.daemons.local.Inbox;
import io.systole.daemons.local.LocalBus;
import io.systole.daemons.runtime.BareContext;
import io.systole.daemons.runtime.EpochGroup;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerEvent;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The machines rely on the shells to pass on every event, except cancelled ones. */
@Timeout(20)
class ShellPartsTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final Epoch EPOCH = new Epoch(7, NODE);

  private final LocalBus bus = new LocalBus();
  private final Inbox<Object> seen = new Inbox<>();
  private final ControllerEventListener listener = (event, _) -> seen.add(event);
  private BareContext context;

  @BeforeEach
  void start(@TempDir Path folder) {
    context = new BareContext(bus.engine(NODE), folder);
    context.thread().start();
  }

  @AfterEach
  void stop() {
    context.loop().stop();
    bus.close();
  }

  @Test
  void theEpochIsRepeatedForADaemonThatComesLate() throws Exception {
    Inbox<Epoch> heard = new Inbox<>();
    try (ControllerGroups groups = groups(context, listener)) {
      context
          .loop()
          .execute(() -> {
            groups.join();
            groups.announce(EPOCH, new MessageId(NODE, 1, 1, 0));
          });
      seen.next(ControllerEvent.EpochSeen.class);
      BareContext late =
          new BareContext(
              bus.engine(new NodeName("n2")), context.folder(), context.thread(), context.loop());
      context.loop().execute(() -> EpochGroup.join(late, heard::add));
      assertEquals(EPOCH, heard.next());
    }
  }

  @Test
  void anEpochOfTheGroupReachesTheController() throws Exception {
    try (ControllerGroups groups = groups(context, listener)) {
      context
          .loop()
          .execute(() -> {
            groups.join();
            groups.announce(EPOCH, new MessageId(NODE, 1, 1, 0));
          });
      assertEquals(EPOCH, seen.next(ControllerEvent.EpochSeen.class).epoch());
    }
  }

  @Test
  void aTimerThatWasCancelledOrReplacedIsSilent() throws Exception {
    KeyedTimers<String> timers = new KeyedTimers<>(context.loop());
    context
        .loop()
        .execute(() -> {
          timers.start("a", Duration.ZERO, () -> seen.add("cancelled"));
          timers.cancel("a");
          timers.start("b", Duration.ZERO, () -> seen.add("replaced"));
          timers.start("b", Duration.ZERO, () -> seen.add("last"));
        });
    assertEquals("last", seen.next());
  }

  @Test
  void aClosedLinkDropsWhatWaitsOnTheLoop() throws Exception {
    BareContext stopped = new BareContext(bus.engine(NODE), context.folder());
    ControllerGroups closed = groups(stopped, (_, _) -> seen.add("after the end"));
    closed.join();
    try (ControllerGroups other =
        groups(
            new BareContext(
                bus.engine(new NodeName("n2")), context.folder(), context.thread(), context.loop()),
            listener)) {
      other.join();
      // The bus gives each view to n1 first.
      while (seen.next(ControllerEvent.ViewChanged.class).view().members().size() < 2) {
        Thread.onSpinWait();
      }
    }
    closed.close();
    stopped
        .loop()
        .execute(() -> {
          seen.add("nothing");
          stopped.loop().stop();
        });
    stopped.thread().start();
    assertEquals("nothing", seen.next(String.class));
  }

  private static ControllerGroups groups(BareContext context, ControllerEventListener listener) {
    return new ControllerGroups(context, listener, new LocalAnswers(context));
  }
}
