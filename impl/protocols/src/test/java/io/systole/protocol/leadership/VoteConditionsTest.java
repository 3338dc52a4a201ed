package io.systole.protocol.leadership;

import static io.systole.protocol.leadership.Rounds.SELF;
import static io.systole.protocol.leadership.Rounds.listed;
import static io.systole.protocol.leadership.Rounds.moved;
import static io.systole.protocol.leadership.Rounds.nodes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The conditions of the votes that no model reaches alone. */
class VoteConditionsTest {
  private static final Epoch TERM = new Epoch(1, SELF);
  private static final Votes LENT = moved("2", "1");

  private final VoteRules three = listed("123").rules();

  @Test
  void onlyAClusterThatHandsVotesOverReportsThem() {
    assertTrue(new Leadership(SELF, listed("12")).report(LeadershipState.NONE).isPresent());
    assertFalse(new Leadership(SELF, listed("123")).report(LeadershipState.NONE).isPresent());
  }

  @Test
  void allKeepersAreNeededUnlessEachCountsWithItsOwnVote() {
    assertEquals(2, three.keepers(Votes.NONE, nodes("123"), nodes("")).orElseThrow().needed());
    assertEquals(3, three.keepers(Votes.NONE, nodes("123"), nodes("3")).orElseThrow().needed());
    assertEquals(3, three.keepers(LENT, nodes("123"), nodes("")).orElseThrow().needed());
  }

  @Test
  void aNodeKeepsItsVoteIfTheRestIsJustAMajority() {
    assertEquals(Votes.NONE, three.handedOver(Votes.NONE, SELF, nodes("23")));
  }

  @Test
  void aVoteIsReturnedOnlyByANodeThatStaysAndHasReadItsVotes() {
    VoteState ledger =
        VoteState.of(Optional.of(LENT))
            .withTerm(Optional.of(new VoteState.Term(TERM, nodes("12"), true)));

    assertTrue(returnsVote(ledger));
    assertFalse(returnsVote(ledger.withLeaving(true)));
    assertFalse(returnsVote(ledger.withStorage(Optional.empty(), false)));
  }

  @Test
  void aMoveIsNotReportedAfterTheWriteOfOlderVotes() {
    Draft<LeadershipState, LeadershipEffect> draft =
        draft(VoteState.of(Optional.of(Votes.NONE)).withMoves(Optional.of(LENT)));

    VoteHandover.stored(draft, Votes.NONE);

    assertEquals(List.of(), draft.step().effects());
    assertEquals(Optional.of(LENT), draft.state().ledger().moves());
  }

  private static boolean returnsVote(VoteState ledger) {
    Draft<LeadershipState, LeadershipEffect> draft = draft(ledger);
    new VoteHandover(SELF, listed("12")).settle(draft, Optional.of(TERM));
    return draft.state().ledger().moves().isPresent();
  }

  private static Draft<LeadershipState, LeadershipEffect> draft(VoteState ledger) {
    return new Draft<>(LeadershipState.NONE.with(ledger));
  }
}
