package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.PatchCodec;
import io.systole.daemons.local.LocalBus;
import io.systole.daemons.runtime.BareContext;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerOptions;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the machines count on: the shells pass everything on, and nothing that was called off. */
@Timeout(20)
class ShellPartsTest {
  private static final NodeName NODE = new NodeName("n1");
  private static final Epoch EPOCH = new Epoch(7, NODE);

  private final LocalBus bus = new LocalBus();
  private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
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

  private <T> T next(Class<T> kind) throws InterruptedException {
    Object one = seen.take();
    return kind.isInstance(one) ? kind.cast(one) : next(kind);
  }

  @Test
  void requestsToTheCibManagerKeepTheirEpochAndQuorum() throws Exception {
    try (var _ =
        IpcServer.open(
            ServerOptions.of(context.socket("cib"), "cib", "test"),
            request -> seen.add(request.body()))) {
      CibClient client = new CibClient(context, listener);
      context.loop().execute(client::open);
      assertEquals("subscribe", next(Element.class).name());
      context
          .loop()
          .execute(() ->
              client.propose(
                  new ControllerEffect.ProposeEdits(1, Optional.of(EPOCH), ImmutableList.of())));
      Element change = next(Element.class);
      context
          .loop()
          .execute(() ->
              client.synchronise(
                  new ControllerEffect.SynchroniseCib(EPOCH, NODE, new ViewId(1, NODE), false)));
      assertEquals(
          List.of("7", "false"),
          List.of(change.attribute("epoch", ""), next(Element.class).attribute("quorate", "")));
    }
  }

  @Test
  void aSchedulerThatHasAnotherCibGetsTheWholeOne() throws Exception {
    Element first = Cib.empty().root();
    Element second = first.with("have-quorum", "1");
    Element graph = Element.of("transition_graph");
    try (var _ =
            IpcServer.open(
                ServerOptions.of(context.socket("scheduler"), "scheduler", "test"), seen::add);
        SchedulerClient client = new SchedulerClient(context, listener)) {
      context.loop().execute(client::open);
      next(ControllerEvent.Connected.class);
      context.loop().execute(() -> client.ask(new ControllerEffect.AskScheduler(1, first)));
      next(IpcRequest.class).reply(graph);
      assertEquals(1, next(ControllerEvent.Scheduled.class).number());

      context.loop().execute(() -> client.ask(new ControllerEffect.AskScheduler(2, second)));
      IpcRequest patch = next(IpcRequest.class);
      assertEquals(PatchCodec.DIFF, patch.body().children().getFirst().name());
      patch.fail(SchedulerRole.OTHER_CIB);
      IpcRequest whole = assertInstanceOf(IpcRequest.class, seen.take());
      assertEquals(List.of(second), whole.body().children());
      whole.reply(graph);
      assertEquals(2, next(ControllerEvent.Scheduled.class).number());
    }
  }

  @Test
  void aFencingKeepsItsEpoch() throws Exception {
    FencerClient client = new FencerClient(context, listener, new AlertSender(context));
    context
        .loop()
        .execute(() ->
            client.event(DaemonLink.under(EPOCH, "fenced").attribute("target", "n2").build()));
    assertEquals(Optional.of(EPOCH), next(ControllerEvent.FencingHeard.class).asOf());
  }

  @Test
  void anEpochOfTheGroupReachesTheController() throws Exception {
    try (ControllerGroups groups = new ControllerGroups(context, listener)) {
      context
          .loop()
          .execute(() -> {
            groups.join();
            groups.announce(EPOCH, new MessageId(NODE, 1, 1, 0));
          });
      assertEquals(EPOCH, next(ControllerEvent.EpochSeen.class).epoch());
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
    assertEquals("last", seen.take());
  }

  @Test
  void aClosedLinkDropsWhatWaitsOnTheLoop() throws Exception {
    BareContext stopped = new BareContext(bus.engine(NODE), context.folder());
    ControllerGroups closed = new ControllerGroups(stopped, (_, _) -> seen.add("after the end"));
    closed.join();
    try (ControllerGroups other =
        new ControllerGroups(
            new BareContext(
                bus.engine(new NodeName("n2")), context.folder(), context.thread(), context.loop()),
            listener)) {
      other.join();
      // The bus gives each view to n1 first.
      while (next(ControllerEvent.ViewChanged.class).view().members().size() < 2) {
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
    assertEquals("nothing", next(String.class));
  }
}
