package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.LOST;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static io.systole.protocol.fencing.OneFencer.OFF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FencingMessage.Execute;
import io.systole.protocol.fencing.FencingMessage.Query;
import io.systole.protocol.fencing.FencingMessage.QueryReply;
import io.systole.protocol.fencing.FencingMessage.Result;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a coordinator's fencer begins with a device of its own, and what follows. */
class OwnAttemptTest {
  private static final Optional<Epoch> EPOCH = Optional.of(new Epoch(1, N1));
  private static final FenceDevice IPMI = FenceDevice.simple("ipmi", LOST).verified(true);

  private final OneFencer fencer = OneFencer.joined();

  @Test
  void lostNodeIsFencedThoughNoPeerAnswers() {
    fencer.configure(IPMI);

    Step<FencingState, FencingEffect> begun = request(OFF, true);
    assertTrue(runsAgent(begun));
    assertEquals(ImmutableSortedSet.of(), query(begun).expected());

    assertTrue(result(finish(AgentOutcome.SUCCEEDED)).record().hasSucceeded());
  }

  @Test
  void afterAFailureAPeerIsOrderedUnderTheNextNumber() {
    fencer.configure(IPMI);
    Offer ofPeer = OneFencer.offer(IPMI.verified(false), FencingAction.OFF);

    Step<FencingState, FencingEffect> ordered = failAndAsk(ImmutableList.of(ofPeer));

    assertEquals(
        ImmutableList.of(new Execute(new CallId(operation(), 2), N2, "ipmi", OFF, EPOCH)),
        OneFencer.said(ordered));
  }

  @Test
  void failureIsTheReasonIfNoPeerHasADevice() {
    fencer.configure(IPMI);

    Result result = result(failAndAsk(ImmutableList.of()));

    assertEquals(
        "off by ipmi on n1: no power", result.record().conclusion().orElseThrow().reason());
  }

  @Test
  void laterRequestAsksThePeers() {
    fencer.configure(IPMI);
    assertFalse(runsAgent(request(OFF, false)));
  }

  @Test
  void requestForAMemberAsksThePeers() {
    fencer.configure(FenceDevice.simple("ipmi", N2).verified(true));
    assertFalse(runsAgent(request(new Aim(N2, FencingAction.OFF), true)));
  }

  @Test
  void unfencingAsksThePeers() {
    fencer.configure(IPMI);
    assertFalse(runsAgent(request(new Aim(LOST, FencingAction.ON), true)));
  }

  @Test
  void deviceThatRunsElsewhereIsNotUsedAtOnce() {
    fencer.configure(IPMI.verified(false));
    assertFalse(runsAgent(request(OFF, true)));
  }

  @Test
  void deviceWithARivalOfItsPriorityIsNotUsedAtOnce() {
    fencer.configure(IPMI, FenceDevice.simple("pdu", LOST));
    assertFalse(runsAgent(request(OFF, true)));
  }

  @Test
  void deviceForAnotherNodeIsNoRival() {
    fencer.configure(IPMI, FenceDevice.simple("pdu", N2));
    assertTrue(runsAgent(request(OFF, true)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void levelsAskThePeers(boolean inCapitals) {
    NodeName target = inCapitals ? new NodeName(Ascii.toUpperCase(LOST.value())) : LOST;
    FencingLevel both = new FencingLevel(ImmutableList.of("ipmi", "pdu"));
    fencer.step(
        new FencingEvent.DevicesConfigured(
            EPOCH.orElseThrow(),
            new FencingConfiguration(
                ImmutableSortedMap.of("ipmi", IPMI),
                ImmutableSortedMap.of(target, ImmutableList.of(both)))));
    assertFalse(runsAgent(request(OFF, true)));
  }

  @Test
  void pendingFencingOfTheNodeComesFirst() {
    fencer.configure(IPMI);
    fencer.hear(N2, new Query(OneFencer.PEERS, ImmutableSortedSet.of(N2), Optional.empty()));
    assertFalse(runsAgent(request(OFF, true)));
  }

  /** The agent fails before the first query is back. This node offers its device again. */
  private Step<FencingState, FencingEffect> failAndAsk(ImmutableList<Offer> ofPeer) {
    Query first = query(request(OFF, true));
    Query second = query(finish(AgentOutcome.TIMED_OUT));
    assertEquals(ImmutableList.of(), OneFencer.said(fencer.hear(N1, first)));
    fencer.hear(N1, OneFencer.said(fencer.hear(N1, second)).getFirst());
    return fencer.hear(N2, new QueryReply(operation(), ofPeer));
  }

  private Step<FencingState, FencingEffect> request(Aim aim, boolean early) {
    return fencer.step(
        new FencingEvent.FenceRequested(
            new FenceRequest(5, "c", aim, Duration.ofMinutes(1), EPOCH, false, early)));
  }

  private Step<FencingState, FencingEffect> finish(AgentOutcome outcome) {
    return fencer.step(
        new FencingEvent.AgentFinished(
            new CallId(operation(), 1), outcome, "no power", Duration.ofSeconds(1)));
  }

  private OperationId operation() {
    return fencer.state().rounds().firstKey();
  }

  private static boolean runsAgent(Step<FencingState, FencingEffect> step) {
    return step.effects().stream().anyMatch(FencingEffect.RunAgent.class::isInstance);
  }

  private static Query query(Step<FencingState, FencingEffect> step) {
    return (Query) OneFencer.said(step).getFirst();
  }

  private static Result result(Step<FencingState, FencingEffect> step) {
    return (Result) OneFencer.said(step).getFirst();
  }
}
