package io.systole.client;

import static io.systole.client.StoreDaemon.PATIENCE;
import static io.systole.client.StoreDaemon.inBackground;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.ipc.IpcException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

@SuppressWarnings("UnnecessaryLambda") // lists of votes read better with constants
class AtomicCommitTest extends WithStore {
  private static final BooleanSupplier YES = () -> true;
  private static final BooleanSupplier NO = () -> false;
  private static final BooleanSupplier NOT_ASKED =
      () -> {
        throw new AssertionError("this vote must not be asked for");
      };

  @Test
  void allCommitAndTheSecondVoteWaitsForAllFirstVotes() throws Exception {
    AtomicInteger prepared = new AtomicInteger();
    List<BooleanSupplier> votes =
        List.of(() -> prepared.incrementAndGet() > 0, () -> prepared.get() == 2);
    Future<Boolean> a = waiting(participant("a", PATIENCE), votes);
    assertTrue(participant("b", PATIENCE).run(votes));
    assertTrue(a.get());
  }

  @Test
  void oneNoAbortsForThoseThatWait() throws Exception {
    Future<Boolean> a = waiting(participant("a", Duration.ofDays(1)), List.of(YES, NOT_ASKED));
    assertFalse(participant("b", PATIENCE).run(List.of(NO, NOT_ASKED)));
    assertFalse(a.get());
  }

  @Test
  void aNoInTheLastPhaseAborts() throws Exception {
    Future<Boolean> a = waiting(participant("a", PATIENCE), List.of(YES, YES));
    assertFalse(participant("b", PATIENCE).run(List.of(YES, NO)));
    assertFalse(a.get());
  }

  @Test
  void aMissingParticipantAbortsAndLearnsItLater() throws Exception {
    assertFalse(participant("a", Duration.ZERO).run(List.of(YES)));
    assertFalse(participant("b", PATIENCE).run(List.of(NOT_ASKED)));
  }

  @Test
  void aProposalToAbortThatComesSecondLearnsTheCommit() throws Exception {
    Future<StoreDaemon.Held> vote = daemon.hold("put");
    Future<Boolean> impatient =
        inBackground(() -> participant("a", Duration.ZERO).run(List.of(YES)));
    StoreDaemon.Held held = vote.get();
    Future<StoreDaemon.Held> proposal = daemon.hold("put");
    held.pass();
    StoreDaemon.Held abort = proposal.get();
    assertTrue(participant("b", PATIENCE).run(List.of(YES)));
    abort.pass();
    assertTrue(impatient.get());
  }

  @Test
  void aProposalToCommitThatComesSecondLearnsTheAbort() throws Exception {
    Future<StoreDaemon.Held> vote = daemon.hold("put");
    Future<Boolean> b = inBackground(() -> participant("b", PATIENCE).run(List.of(YES)));
    StoreDaemon.Held held = vote.get();
    assertFalse(participant("a", Duration.ZERO).run(List.of(YES)));
    held.pass();
    assertFalse(b.get());
  }

  @Test
  void theResultOutlastsARestartUntilItIsForgotten() throws Exception {
    assertTrue(alone("v2").run(List.of(YES)));
    assertFalse(alone("v2/x").run(List.of(NO)));
    daemon.restart();
    assertTrue(alone("v2").run(List.of(NOT_ASKED)));
    AtomicCommit.forget(store, "v2");
    assertFalse(alone("v2").run(List.of(NO)));
    assertFalse(alone("v2/x").run(List.of(NOT_ASKED)));
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsRepeatedWithoutASecondVote() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    Future<StoreDaemon.Held> vote = daemon.hold("put");
    Future<Boolean> result =
        inBackground(() -> alone("v2").run(List.of(() -> asked.incrementAndGet() > 0)));
    StoreDaemon.Held held = vote.get();
    Future<StoreDaemon.Held> again = daemon.hold("put");
    held.passAndFail();
    held = again.get();
    Future<StoreDaemon.Held> decision = daemon.hold("put");
    held.pass();
    decision.get().passAndFail();
    assertTrue(result.get());
    assertEquals(1, asked.get());
  }

  @Test
  void participantsThatDisagreeOnThePhasesDoNotCountEachOther() throws Exception {
    Future<Boolean> a = waiting(participant("a", PATIENCE), List.of(YES, NOT_ASKED));
    assertFalse(participant("b", Duration.ZERO).run(List.of(YES)));
    assertFalse(a.get());
  }

  @Test
  void withoutQuorumTheResultIsUnknownAndNoAbort() throws Exception {
    daemon.setQuorum(false);
    assertThrows(IpcException.class, () -> participant("a", Duration.ZERO).run(List.of(NOT_ASKED)));
  }

  @Test
  void anotherListOfParticipantsOrOfPhasesNeverGetsTheCommit() throws Exception {
    assertTrue(alone("v2").run(List.of(YES)));
    assertThrows(
        AtomicCommit.OtherCommitException.class,
        () -> participant("b", PATIENCE).run(List.of(NOT_ASKED)));
    assertThrows(
        AtomicCommit.OtherCommitException.class,
        () -> alone("v2").run(List.of(NOT_ASKED, NOT_ASKED)));
  }

  @Test
  void aRefusedParticipantDoesNotAbortTheOthers() throws Exception {
    Future<Boolean> a = waiting(participant("a", PATIENCE), List.of(YES));
    assertThrows(
        AtomicCommit.OtherCommitException.class, () -> alone("v2").run(List.of(NOT_ASKED)));
    assertTrue(participant("b", PATIENCE).run(List.of(YES)));
    assertTrue(a.get());
  }

  private AtomicCommit participant(String self, Duration timeout) {
    return new AtomicCommit(daemon.client(), "v2", self, ImmutableSortedSet.of("a", "b"), timeout);
  }

  private AtomicCommit alone(String name) {
    return new AtomicCommit(store, name, "a", ImmutableSortedSet.of("a"), PATIENCE);
  }

  /** Returns when the participant has voted and waits for the other. */
  private Future<Boolean> waiting(AtomicCommit commit, List<BooleanSupplier> votes)
      throws Exception {
    Future<StoreDaemon.Held> watch = daemon.hold("changes");
    Future<Boolean> result = inBackground(() -> commit.run(votes));
    watch.get().pass();
    return result;
  }
}
