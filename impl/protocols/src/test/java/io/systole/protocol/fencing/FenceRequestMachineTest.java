package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.LOST;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition of the way of a request, alone. The fencer of n1 is in a view with n2. */
class FenceRequestMachineTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration DELAY = Duration.ofSeconds(5);
  private static final Optional<Epoch> EPOCH = Optional.of(new Epoch(1, N1));
  private static final Aim OWN = new Aim(N1, FencingAction.OFF);
  private static final Element ANSWER = Element.of("fenced");

  private final OneFencer fencer = OneFencer.joined();
  private FencingHistory history = FencingHistory.EMPTY;
  private Optional<NodeName> peer = Optional.of(N2);
  private FenceRequestState state = new FenceRequestState(true, ImmutableSortedMap.of());

  @Test
  void aRequestWithLevelsOpensItsRound() {
    assertEquals(List.of(new FenceRequestEffect.OpenRound(plain(1))), ask(plain(1)));
    assertTrue(state.waiting().isEmpty());
  }

  @Test
  void requestsWithoutLevelsAreResumedInOrder() {
    state = FenceRequestState.INITIAL;
    assertEquals(
        List.of(new FenceRequestEffect.StartTimer(1, Duration.ofSeconds(10))), ask(plain(1)));
    ask(plain(2));
    assertEquals(
        List.of(new FenceRequestEffect.Resume(1), new FenceRequestEffect.Resume(2)),
        step(new FenceRequestEvent.LevelsReceived()));
    assertEquals(ends(new FenceRequestEffect.OpenRound(plain(1))), waitEnded());
  }

  @Test
  void aHeldRequestFailsAtItsTimerAndIsNotServedLater() {
    state = FenceRequestState.INITIAL;
    ask(plain(1));
    assertEquals(ends(new FenceRequestEffect.RefuseUnconfigured(1)), waitEnded());
    assertEquals(List.of(), step(new FenceRequestEvent.LevelsReceived()));
  }

  @Test
  void aConfirmationNeedsNoLevels() {
    state = FenceRequestState.INITIAL;
    FenceRequest request = confirmed(1, OneFencer.OFF);
    assertEquals(List.of(new FenceRequestEffect.OpenRound(request)), ask(request));
  }

  @Test
  void noMoreAreHeldThanTheFencerTakesAndDelayedOnesDoNotCount() {
    state = FenceRequestState.INITIAL;
    step(new FenceRequestEvent.Requested(confirmed(0, OneFencer.OFF), DELAY, situation()));
    for (int handle = 1; handle <= FencingState.MAX_ROUNDS; handle++) {
      ask(plain(handle));
    }
    assertEquals(FencingState.MAX_ROUNDS, state.held().size());
    assertEquals(List.of(new FenceRequestEffect.RefuseUnconfigured(99)), ask(plain(99)));
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, true, RefuseRepetition",
    "false, true, true, OpenRound",
    "true, false, true, OpenRound",
    "true, true, false, OpenRound"
  })
  void onlyAnEarlyRequestOfACoordinatorYieldsToAnotherFencing(
      boolean early, boolean epoch, boolean pending, String effect) {
    if (pending) {
      pend(OneFencer.OFF);
    }
    assertOnly(
        effect,
        new FenceRequest(1, "c", OneFencer.OFF, TIMEOUT, EPOCH.filter(_ -> epoch), false, early));
  }

  @Test
  void aDelayedRequestWaitsOnceAndNewLevelsDoNotResumeIt() {
    assertEquals(
        List.of(new FenceRequestEffect.StartTimer(1, DELAY)),
        step(new FenceRequestEvent.Requested(plain(1), DELAY, situation())));
    assertEquals(List.of(), step(new FenceRequestEvent.LevelsReceived()));
    assertEquals(ends(new FenceRequestEffect.OpenRound(plain(1))), waitEnded());
  }

  @Test
  void aHeldRequestKeepsItsDelay() {
    state = FenceRequestState.INITIAL;
    step(new FenceRequestEvent.Requested(plain(1), DELAY, situation()));
    step(new FenceRequestEvent.LevelsReceived());
    assertEquals(List.of(new FenceRequestEffect.StartTimer(1, DELAY)), waitEnded());
  }

  @Test
  void theOwnFencingGoesToAPeerWhoseAnswerCountsOnce() {
    assertEquals(
        List.of(
            new FenceRequestEffect.StartTimer(1, TIMEOUT), new FenceRequestEffect.Relay(own(), N2)),
        ask(own()));
    FenceRequestEvent answered = new FenceRequestEvent.PeerAnswered(1, ANSWER);
    assertEquals(ends(new FenceRequestEffect.PassAnswer(1, ANSWER)), step(answered));
    assertRefused(FenceRequestRefusal.NOT_RELAYED, answered);
    assertRefused(FenceRequestRefusal.NOT_WAITING, new FenceRequestEvent.WaitEnded(1, situation()));
  }

  @Test
  void theOwnUnfencingStaysHere() {
    assertOnly(
        "OpenRound", new FenceRequest(1, "c", new Aim(N1, FencingAction.ON), TIMEOUT, EPOCH));
  }

  @Test
  void aConfirmationOfThisNodeStaysHere() {
    assertOnly("OpenRound", confirmed(1, OWN));
  }

  @Test
  void theOwnFencingStaysHereIfNoPeerTakesQuestions() {
    peer = Optional.empty();
    assertOnly("OpenRound", own());
  }

  @Test
  void aNodeThatIsAloneFencesItselfButNoOther() {
    fencer.join(N1);
    assertOnly("FenceSelf", own());
    assertOnly("OpenRound", plain(2));
  }

  @Test
  void aRequestIsTakenBackOnceWhenThePeerFails() {
    ask(own());
    FenceRequestEvent failed = new FenceRequestEvent.PeerFailed(1, "it is older");
    assertEquals(ends(new FenceRequestEffect.OpenRound(own())), step(failed));
    assertRefused(FenceRequestRefusal.NOT_RELAYED, failed);
  }

  @Test
  void aRequestInAnotherStageTakesNoAnswer() {
    step(new FenceRequestEvent.Requested(own(), DELAY, situation()));
    assertRefused(FenceRequestRefusal.NOT_RELAYED, new FenceRequestEvent.PeerAnswered(1, ANSWER));
  }

  @Test
  void thePendingRoundOfThePeerIsAwaited() {
    ask(own());
    pend(OWN);
    assertEquals(List.of(new FenceRequestEffect.StartTimer(1, TIMEOUT)), waitEnded());
  }

  @Test
  void aPendingRoundOfAnotherAimIsNotAwaited() {
    ask(own());
    pend(new Aim(N1, FencingAction.REBOOT));
    assertEquals(ends(new FenceRequestEffect.OpenRound(own())), waitEnded());
  }

  private static FenceRequest plain(long handle) {
    return new FenceRequest(handle, "c", new Aim(LOST, FencingAction.OFF), TIMEOUT, EPOCH);
  }

  private static FenceRequest own() {
    return new FenceRequest(1, "c", OWN, TIMEOUT, EPOCH);
  }

  private static FenceRequest confirmed(long handle, Aim aim) {
    return new FenceRequest(handle, "c", aim, TIMEOUT, EPOCH, true, false);
  }

  private static List<FenceRequestEffect> ends(FenceRequestEffect last) {
    return List.of(new FenceRequestEffect.CancelTimer(1), last);
  }

  private void pend(Aim aim) {
    history =
        history.plus(new FencingRecord(OneFencer.PEERS.id(), aim, "c", 1, EPOCH, Optional.empty()));
  }

  private FenceRequestEvent.Situation situation() {
    return new FenceRequestEvent.Situation(fencer.state().with(history), peer);
  }

  private List<FenceRequestEffect> ask(FenceRequest request) {
    return step(new FenceRequestEvent.Requested(request, Duration.ZERO, situation()));
  }

  private List<FenceRequestEffect> waitEnded() {
    return step(new FenceRequestEvent.WaitEnded(1, situation()));
  }

  /** Returns the effects without the log. */
  private List<FenceRequestEffect> step(FenceRequestEvent event) {
    Step<FenceRequestState, FenceRequestEffect> step = new FenceRequestMachine().step(state, event);
    assertEquals(Optional.empty(), step.refusal());
    state = step.state();
    return step.effects().stream()
        .filter(one -> !(one instanceof FenceRequestEffect.Report))
        .toList();
  }

  private void assertOnly(String effect, FenceRequest request) {
    assertEquals(
        List.of(effect), Lists.transform(ask(request), one -> one.getClass().getSimpleName()));
  }

  private void assertRefused(Refusal refusal, FenceRequestEvent event) {
    assertEquals(Step.refuse(state, refusal), new FenceRequestMachine().step(state, event));
  }
}
