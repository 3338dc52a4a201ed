package io.systole.coordination.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition of a replica's readiness, alone. */
class ReadinessMachineTest {

  private static final Duration NOW = Duration.ofHours(1);
  private static final Position FIRST = Position.newBuilder().setIndex(1).build();
  private static final Position SECOND = Position.newBuilder().setIndex(2).build();

  private final ReadinessMachine machine = new ReadinessMachine(Duration.ofSeconds(2));
  private ReadinessState state = ReadinessState.INITIAL;

  @Test
  void aReplicaThatIsBehindIsNotReady() {
    assertTrue(state.isReady(NOW, false));
    assertFalse(state.isReady(NOW, true));
  }

  @Test
  void aReplicaIsNotReadyUntilItsLastRecordIsSaved() {
    step(new ReadinessEvent.SaveBegun(FIRST));
    step(new ReadinessEvent.SaveBegun(SECOND));
    step(new ReadinessEvent.Saved(FIRST));
    assertFalse(state.isReady(NOW, false));
    step(new ReadinessEvent.Saved(SECOND));
    assertTrue(state.isReady(NOW, false));
  }

  @Test
  void aMemberIsReadyUntilItIsLeftOut() {
    assertEquals("", step(new ReadinessEvent.RoundLearned(true)));
    assertTrue(state.isReady(NOW, true));
    assertEquals("LeaveRound", step(new ReadinessEvent.RoundLearned(false)));
    assertFalse(state.isReady(NOW, true));
  }

  @Test
  void aReplicaThatHadAllRecordsIsReadyForASecond() {
    step(new ReadinessEvent.Supplied(true, NOW));
    assertTrue(state.isReady(NOW.plusMillis(999), true));
    step(new ReadinessEvent.Idled(NOW.plusSeconds(1)));
    assertFalse(state.isReady(NOW.plusSeconds(1), true));
  }

  @Test
  void aPartOfTheRecordsIsNotEnough() {
    step(new ReadinessEvent.Supplied(false, NOW));
    step(new ReadinessEvent.Idled(NOW));
    assertFalse(state.isReady(NOW, true));
  }

  @Test
  void fetchedRecordsCountWhenTheyAreSaved() {
    step(new ReadinessEvent.SaveBegun(FIRST));
    step(new ReadinessEvent.Supplied(true, NOW));
    assertFalse(state.isReady(NOW, true));
    step(new ReadinessEvent.Saved(FIRST));
    step(new ReadinessEvent.Idled(NOW));
    assertTrue(state.isReady(NOW, true));
  }

  @Test
  void aResetForgetsMembershipAndProgress() {
    step(new ReadinessEvent.RoundLearned(true));
    step(new ReadinessEvent.Supplied(true, NOW));
    step(new ReadinessEvent.SaveBegun(FIRST));
    step(new ReadinessEvent.CopyReset());
    assertEquals(ReadinessState.INITIAL, state);
  }

  @ParameterizedTest
  @CsvSource({
    "2000, true, ab, ForgiveSilence LeaveRound",
    "1999, true, ab, ''",
    "2000, false, ab, ''",
    "2000, true, a, ForgiveSilence",
    "2000, true, '', ForgiveSilence"
  })
  void aPauseEndsARoundWithOthers(long millis, boolean hasPeers, String members, String effects) {
    step(new ReadinessEvent.ViewChanged(NOW));
    ReadinessEvent woke =
        new ReadinessEvent.Woke(NOW.plusMillis(millis), hasPeers, Rounds.begun(members));
    assertEquals(effects, step(woke));
    assertEquals("", step(woke));
  }

  @Test
  void onlyAGapOfAMemberBreaksTheRoundAndOnlyThisRound() {
    Optional<RoundProgress> round = Rounds.begun("ab");
    step(new ReadinessEvent.GapSeen(Rounds.node("c"), round));
    assertTrue(state.isWorking(round));
    step(new ReadinessEvent.GapSeen(Rounds.node("b"), round));
    step(new ReadinessEvent.GapSeen(Rounds.node("c"), round));
    assertFalse(state.isWorking(round));
    step(new ReadinessEvent.RoundChanged());
    assertTrue(state.isWorking(round));
  }

  @ParameterizedTest
  @CsvSource({"b, 7, false", "b, 8, true", "d, 7, true", "c, 7, true"})
  void aHeartbeatBeforeTheHelloOfAMemberBreaksTheRound(String sender, long mark, boolean works) {
    Optional<RoundProgress> round =
        Rounds.begun("abc")
            .map(begun -> begun.greeted(Rounds.node("c"), Hello.getDefaultInstance()));
    step(new ReadinessEvent.HeartbeatArrived(Rounds.node(sender), mark, round));
    assertEquals(works, state.isWorking(round));
  }

  @Test
  void noRoundDoesNotWork() {
    assertFalse(state.isWorking(Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource({
    "a, abc, false, false",
    "ab, abc, false, true",
    "a, a, false, true",
    "a, abc, true, true"
  })
  void aRoundWhoseMembersMayNotLeadDoesNotWork(
      String members, String voters, boolean promised, boolean works) {
    Position position =
        Position.newBuilder()
            .setTerm(1)
            .setPromised(1)
            .addAllVoters(LogPositionComparison.names(Rounds.nodes(voters)))
            .build();
    RoundProgress round =
        Rounds.begun(members)
            .orElseThrow()
            .greeted(Rounds.node("a"), Hello.newBuilder().setPosition(position).build());
    assertEquals(works, state.isWorking(Optional.of(promised ? round.promising() : round)));
  }

  @ParameterizedTest
  @CsvSource({"false, false, true", "false, true, false", "true, true, true", "true, false, false"})
  void aChangeOfTheReadinessIsSentAtOnce(boolean reported, boolean behind, boolean sent) {
    step(new ReadinessEvent.HeartbeatSent(reported));
    assertEquals(sent, step(new ReadinessEvent.Reviewed(NOW, behind)).contains("SendHeartbeats"));
  }

  @Test
  void roundsKeepTheirIntervalWithinAView() {
    step(new ReadinessEvent.RoundCalled(NOW));
    assertEquals("", step(new ReadinessEvent.Reviewed(NOW.plusMillis(49), true)));
    assertEquals("ConsiderRound", step(new ReadinessEvent.Reviewed(NOW.plusMillis(50), true)));
    step(new ReadinessEvent.ViewChanged(NOW));
    assertEquals("ConsiderRound", step(new ReadinessEvent.Reviewed(NOW, true)));
  }

  /** Returns the names of the effects. */
  private String step(ReadinessEvent event) {
    Step<ReadinessState, ReadinessEffect> step = machine.step(state, event);
    state = step.state();
    return String.join(" ", Lists.transform(step.effects(), one -> one.getClass().getSimpleName()));
  }
}
