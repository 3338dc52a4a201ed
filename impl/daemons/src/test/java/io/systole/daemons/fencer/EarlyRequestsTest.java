package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.runtime.EventLoop;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.Peer;
import io.systole.protocol.fencing.FencingState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** A request that comes before the levels is served or failed, once. */
class EarlyRequestsTest {

  private final List<String> seen = new ArrayList<>();
  private final HeldTimers timers = new HeldTimers();
  private final EarlyRequests early =
      new EarlyRequests(new EventLoop("fencer", timers, Assertions::fail));

  @Test
  void servedInOrderOnceTheLevelsAreKnown() {
    ask("a");
    ask("b");
    assertEquals(List.of(), seen);
    early.configured();
    ask("c");
    timers.expire();
    assertEquals(List.of("a served", "b served", "c served"), seen);
  }

  @Test
  void failedAfterTenSecondsAndNotServedLater() {
    ask("a");
    assertEquals(List.of(Duration.ofSeconds(10)), timers.delays);
    timers.expire();
    early.configured();
    assertEquals(List.of("a not-configured"), seen);
  }

  @Test
  void noMoreWaitThanTheMachineTakes() {
    for (int i = 0; i < FencingState.MAX_ROUNDS; i++) {
      ask("held");
    }
    ask("last");
    assertEquals(List.of("last not-configured"), seen);
  }

  private void ask(String name) {
    IpcRequest request =
        new IpcRequest() {
          @Override
          public Element body() {
            return Element.of("fence", "target", name);
          }

          @Override
          public Peer peer() {
            throw new AssertionError("who asks does not matter");
          }

          @Override
          public void reply(Element answer) {
            seen.add(name + " served");
          }

          @Override
          public void fail(IpcError error) {
            seen.add(name + " " + error.code());
          }
        };
    early.whenConfigured(Reply.to(request), () -> request.reply(Element.of("fenced")));
  }

  /** Runs timers when the test triggers them. */
  private static final class HeldTimers implements EventLoop.Driver {

    private final List<Duration> delays = new ArrayList<>();
    private final List<Runnable> turns = new ArrayList<>();

    void expire() {
      turns.forEach(Runnable::run);
      turns.clear();
    }

    @Override
    public void submit(String what, Runnable turn) {
      turn.run();
    }

    @Override
    public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
      delays.add(delay);
      turns.add(turn);
      return () -> turns.remove(turn);
    }

    @Override
    public boolean isInTurn() {
      return true;
    }

    @Override
    public void stop() {
      turns.clear();
    }
  }
}
