package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.inquiry.LocalInquiryHandler;
import io.systole.daemons.runtime.EpochAnnouncementListener;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.testing.roles.Inbox;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The machines rely on the shells to pass on every event, except cancelled ones. */
@Timeout(Timeouts.HANG_SECONDS)
class ShellPartsTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final Epoch EPOCH = new Epoch(7, NODE);

  private final MemoryCluster bus = new MemoryCluster();
  private final Inbox<Object> seen = new Inbox<>();
  private final ControllerEventListener listener = (event, _) -> seen.add(event);
  private RoleNode node;
  private RoleNode peer;
  private RoleContext context;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    node = RoleNode.in(folder, NODE.value(), bus);
    peer = RoleNode.in(folder, "n2", bus);
    context = node.context("test");
  }

  @AfterEach
  void stop() {
    peer.close();
    node.close();
  }

  @Test
  void theEpochIsRepeatedForADaemonThatComesLate() throws Exception {
    Inbox<Epoch> heard = new Inbox<>();
    try (ControllerProcessGroups groups = groups(context, listener)) {
      context
          .loop()
          .execute(() -> {
            groups.join();
            groups.announce(EPOCH, new MessageId(NODE, 1, 1, 0));
          });
      seen.next(ControllerEvent.EpochSeen.class);
      RoleContext late = peer.context("test");
      late.loop().execute(() -> EpochAnnouncementListener.join(late, heard::add));
      assertEquals(EPOCH, heard.next());
    }
  }

  @Test
  void anEpochOfTheGroupReachesTheController() throws Exception {
    try (ControllerProcessGroups groups = groups(context, listener)) {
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
    CompletableFuture<Boolean> busy = new CompletableFuture<>();
    context.loop().execute(busy::join);
    ControllerProcessGroups closed = groups(context, (_, _) -> seen.add("after the end"));
    closed.join();
    try (ControllerProcessGroups other = groups(peer.context("test"), listener)) {
      other.join();
      // The bus gives each view to n1 first.
      while (seen.next(ControllerEvent.ViewChanged.class).view().members().size() < 2) {
        Thread.onSpinWait();
      }
    }
    closed.close();
    context.loop().execute(() -> seen.add("nothing"));
    busy.complete(true);
    assertEquals("nothing", seen.next(String.class));
  }

  private static ControllerProcessGroups groups(
      RoleContext context, ControllerEventListener listener) {
    return new ControllerProcessGroups(context, listener, new LocalInquiryHandler(context));
  }
}
