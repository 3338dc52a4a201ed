package io.systole.coordination.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition under which replica {@code b} withholds a confirmation, alone. */
class WriteConfirmationMachineTest {

  private static final ReplicaMessage STORED =
      ReplicaMessage.newBuilder().setRound(Rounds.MARK).setStored(1).build();
  private static final Optional<RoundProgress> OF_THREE = round("abc", "abc", 2, true);

  private final WriteConfirmationMachine machine = new WriteConfirmationMachine(Rounds.node("b"));
  private WriteConfirmationMachine.State state = WriteConfirmationMachine.State.NONE;

  @ParameterizedTest
  @CsvSource({
    "abc, abc, 2, true, ab, c",
    "abc, abc, 2, false, abc, ''",
    "abc, abc, 3, true, abc, ''",
    "abc, ab, 2, true, abc, ''",
    "bcd, bcd, 2, true, bcd, ''"
  })
  void onlyAFollowerOfAQuorumOfTwoWithholds(
      String members, String counted, int needed, boolean open, String atOnce, String atTheTick) {
    Optional<RoundProgress> round = round(members, counted, needed, open);
    assertEquals(
        Rounds.nodes(atOnce), receivers(new WriteConfirmationMachine.Stored(STORED, round)));
    assertEquals(Rounds.nodes(atTheTick), receivers(new WriteConfirmationMachine.Ticked(round)));
    assertEquals(Rounds.nodes(""), receivers(new WriteConfirmationMachine.Ticked(round)));
  }

  @Test
  void aConfirmationOfAnotherRoundIsNotSentAndReplacesNone() {
    receivers(new WriteConfirmationMachine.Stored(STORED, OF_THREE));
    ReplicaMessage old = STORED.toBuilder().setRound(1).build();
    assertEquals(
        Step.refuse(state, StoreRefusal.OTHER_VIEW),
        machine.step(state, new WriteConfirmationMachine.Stored(old, OF_THREE)));
  }

  @Test
  void aWithheldConfirmationEndsWithItsRound() {
    state = new WriteConfirmationMachine.State(Optional.of(STORED.toBuilder().setRound(1).build()));
    assertEquals(Rounds.nodes(""), receivers(new WriteConfirmationMachine.Ticked(OF_THREE)));
    assertEquals(WriteConfirmationMachine.State.NONE, state);
  }

  private static Optional<RoundProgress> round(
      String members, String counted, int needed, boolean open) {
    RoundProgress round =
        Rounds.begun(members).orElseThrow().serving(new Quorum(Rounds.nodes(counted), needed));
    for (NodeName member : Rounds.nodes(open ? members : "")) {
      round = round.storedBy(member, 0);
    }
    return Optional.of(round);
  }

  private Set<NodeName> receivers(WriteConfirmationMachine.Event event) {
    Step<WriteConfirmationMachine.State, StoreEffect> step = machine.step(state, event);
    state = step.state();
    Set<NodeName> receivers = new TreeSet<>();
    step.effects().forEach(effect -> receivers.addAll(((StoreEffect.Send) effect).to()));
    return receivers;
  }
}
