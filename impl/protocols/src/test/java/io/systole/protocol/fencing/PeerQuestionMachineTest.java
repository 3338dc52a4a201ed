package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.LOST;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each condition of the questions of n1, alone. */
class PeerQuestionMachineTest {

  private static final NodeName N3 = new NodeName("n3");

  private final PeerQuestionMachine machine = new PeerQuestionMachine(N1);
  private PeerQuestionMachine.State state =
      new PeerQuestionMachine.State(ImmutableSortedSet.of(N1, N2, N3), ImmutableSortedMap.of());

  @Test
  void thisNodeAnswersAlsoBeforeItsFirstView() {
    state = PeerQuestionMachine.State.INITIAL;
    assertEquals(List.of(new PeerQuestionMachine.AnswerHere("a")), ask("a", N1));
  }

  @Test
  void aNodeOutsideTheViewIsNotAsked() {
    assertEquals(List.of(new PeerQuestionMachine.FailAbsent("a", LOST)), ask("a", LOST));
  }

  @Test
  void theOpenQuestionsAreBounded() {
    for (int i = 0; i < PeerQuestionMachine.MAX_WAITING; i++) {
      assertEquals(List.of(new PeerQuestionMachine.Send("q" + i, N2)), ask("q" + i, N2));
    }
    assertEquals(List.of(new PeerQuestionMachine.FailBusy("a")), ask("a", N2));
  }

  @Test
  void onlyTheFirstAnswerCounts() {
    ask("a", N2);
    PeerQuestionMachine.Event answer = new PeerQuestionMachine.AnswerDelivered("a", N2);
    assertEquals(List.of(new PeerQuestionMachine.PassAnswer("a", N2)), step(answer));
    assertEquals(Step.refuse(state, FenceRequestRefusal.NOT_WAITING), machine.step(state, answer));
  }

  @Test
  void anAnswerOfAnotherNodeIsRefused() {
    ask("a", N2);
    assertEquals(
        Step.refuse(state, FenceRequestRefusal.NOT_ASKED),
        machine.step(state, new PeerQuestionMachine.AnswerDelivered("a", N3)));
  }

  @Test
  void aViewEndsOnlyTheQuestionsToThoseThatLeft() {
    ask("a", N2);
    ask("b", N3);
    assertEquals(
        List.of(new PeerQuestionMachine.FailAbsent("a", N2)),
        step(new PeerQuestionMachine.MembersChanged(ImmutableSortedSet.of(N1, N3))));
    assertEquals(ImmutableSortedMap.of("b", N3), state.waiting());
  }

  @Test
  void thisNodeIsNotItsOwnPeer() {
    assertEquals(Optional.of(N2), machine.anyOther(state));
    step(new PeerQuestionMachine.MembersChanged(ImmutableSortedSet.of(N1)));
    assertEquals(Optional.empty(), machine.anyOther(state));
  }

  private List<PeerQuestionMachine.Effect> ask(String number, NodeName node) {
    return step(new PeerQuestionMachine.Asked(number, node));
  }

  private List<PeerQuestionMachine.Effect> step(PeerQuestionMachine.Event event) {
    Step<PeerQuestionMachine.State, PeerQuestionMachine.Effect> step = machine.step(state, event);
    state = step.state();
    return step.effects();
  }
}
