package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static io.systole.protocol.fencing.OneFencer.OFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.protocol.fencing.FencingEvent.FenceRequested;
import io.systole.protocol.fencing.FencingMessage.Query;
import io.systole.protocol.fencing.FencingMessage.Result;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An administrator who has turned a node off takes the place of its devices. */
class FencingConfirmationTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final OneFencer fencer = OneFencer.joined();

  @Test
  void whatWaitsForTheNodeSucceedsWithTheConfirmation() {
    Query waiting = fencer.ask(MINUTE);
    fencer.hear(N1, waiting);
    Result confirmed = confirm();
    OperationId id = waiting.operation().id();
    assertEquals(ImmutableSortedSet.of(id), confirmed.covered());
    Result own = (Result) OneFencer.said(fencer.hear(N1, confirmed)).getFirst();
    assertEquals(id, own.record().id());
    assertTrue(own.record().hasSucceeded());
  }

  @Test
  void whatWasAskedForLaterGoesOn() {
    Result confirmed = confirm();
    Query later = fencer.ask(MINUTE);
    fencer.hear(N1, later);
    assertEquals(0, OneFencer.said(fencer.hear(N1, confirmed)).size());
    assertTrue(fencer.state().history().isPending(later.operation().id()));
  }

  @Test
  void memberIsNotOff() {
    fencer.assertRefused(
        FencingRefusal.TARGET_IS_MEMBER,
        new FenceRequested(request(new Aim(N2, FencingAction.OFF))));
  }

  @Test
  void messageSaysThatNoDeviceDidIt() {
    Result confirmed = confirm();
    assertTrue(confirmed.byHand());
    assertEquals(confirmed, FencingMessageCodec.decode(FencingMessageCodec.encode(confirmed)));
  }

  private Result confirm() {
    return (Result) OneFencer.said(fencer.step(new FenceRequested(request(OFF)))).getFirst();
  }

  private static FenceRequest request(Aim aim) {
    return new FenceRequest(6, "root", aim, MINUTE, Optional.empty(), true, false);
  }
}
