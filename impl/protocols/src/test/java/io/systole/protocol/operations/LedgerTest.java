package io.systole.protocol.operations;

import static io.systole.protocol.operations.SampleOrders.N1;
import static io.systole.protocol.operations.SampleOrders.N2;
import static io.systole.protocol.operations.SampleOrders.REMOTE;
import static io.systole.protocol.operations.SampleOrders.call;
import static io.systole.protocol.operations.SampleOrders.intent;
import static io.systole.protocol.operations.SampleOrders.key;
import static io.systole.protocol.operations.SampleOrders.limits;
import static io.systole.protocol.operations.SampleOrders.withKept;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition of the ledger's guards and rules, alone. */
class LedgerTest {
  private static final LedgerEntry START = intent(1, call("a", "start", N1));
  private static final LedgerEntry OTHER = intent(2, call("b", "start", N1));
  private static final LedgerEvent DISPATCH = new LedgerEvent.DispatchDue(limits(1, 0, -1), 0);
  private static final LedgerEvent WIDER = new LedgerEvent.DispatchDue(limits(9, 0, -1), 0);
  private static final LedgerEvent WRITTEN = new LedgerEvent.LedgerWritten();
  private static final LedgerEvent DROPPED = new LedgerEvent.PlanDropped();

  private LedgerState state = LedgerState.CLOSED;

  @Test
  void anOrderWaitsUntilItIsAdmitted() {
    take(opened());
    take(requested(START));
    assertFalse(state.waiting().isEmpty());
    take(DISPATCH);
    assertTrue(state.waiting().isEmpty());
  }

  @Test
  void aClosedLedgerCanOnlyBeOpened() {
    Stream.of(requested(START), DISPATCH, WRITTEN, DROPPED, new LedgerEvent.LedgerClosed())
        .forEach(event -> assertRefuses(LedgerRefusal.CLOSED, event));
    take(opened());
    assertRefuses(LedgerRefusal.ALREADY_OPEN, opened(START));
  }

  @Test
  void aReportAddsOnlyWhatTheCibLacks() {
    LedgerEntry done = withKept(START, true).at(LedgerEntry.Stage.DONE);
    assertEffects(
        new LedgerEvent.LedgerOpened(ImmutableList.of(done), ImmutableList.of(START, OTHER)),
        new LedgerEffect.StartDeadline(OTHER));
    assertEffects(DISPATCH, write(done, OTHER));
  }

  @ParameterizedTest
  @CsvSource({"stop, , STARTED", "migrate_to, LEFT, LEFT"})
  void aReportedOperationEndsNoClaim(String operation, Claim.Role shown, Claim.Role left) {
    LedgerEntry reported = intent(1, call("a", operation, N1));
    take(
        new LedgerEvent.LedgerOpened(ImmutableList.of(), ImmutableList.of(reported)),
        seen(Optional.of(Claim.Role.STARTED), Optional.empty()),
        seen(Optional.ofNullable(shown), Optional.of(key(1))));
    assertEquals(Optional.of(left), state.holdings().claims().get("a", N1).map(Claim::role));
  }

  @Test
  void anOrderIsSentAfterItsEntryIsWritten() {
    take(opened(), requested(START));
    assertRefuses(LedgerRefusal.NOT_WRITING, WRITTEN);
    assertEffects(new LedgerEvent.DispatchDue(limits(1, 0, -1), 7), write(START.since(7)));
    assertSends(WRITTEN, START.since(7));
  }

  @ParameterizedTest
  @CsvSource({"probe", "monitor", "cancel", "delete"})
  void anOrderWithoutAnEffectIsNotWritten(String operation) {
    LedgerEntry order = intent(1, call("a", operation, N1));
    take(opened(), requested(order));
    assertSends(DISPATCH, order);
  }

  @Test
  void oneWriteIsUnderWayAtATime() {
    take(opened(), requested(START), DISPATCH, requested(OTHER));
    assertRefuses(LedgerRefusal.NOTHING_NEW, WIDER);
    assertSends(WRITTEN, START);
    assertEffects(WIDER, write(START, OTHER));
  }

  @Test
  void aDispatchIsRepeatedUnderOtherLimits() {
    take(opened(START), requested(OTHER));
    assertEffects(DISPATCH);
    assertRefuses(LedgerRefusal.NOTHING_NEW, DISPATCH);
    assertEffects(WIDER, write(START, OTHER));
  }

  @Test
  void anEndFreesItsPlace() {
    LedgerEntry stop = intent(1, call("a", "stop", N1));
    take(opened(stop), requested(OTHER), DISPATCH, ended(LedgerEntryOutcome.SUCCEEDED));
    assertEffects(DISPATCH, write(OTHER));
  }

  @Test
  void aDroppedPlanLeavesOnlySentOrders() {
    take(opened(START), requested(OTHER), WIDER);
    take(requested(intent(3, call("c", "start", N2))), DROPPED);
    assertEffects(WRITTEN);
    assertEffects(WIDER, write(START));
  }

  @Test
  void aWithdrawnOrderThatIsRequestedAgainIsSent() {
    take(opened(), requested(START), DISPATCH, DROPPED, WRITTEN, requested(START), DISPATCH);
    assertSends(WRITTEN, START);
  }

  @ParameterizedTest
  @CsvSource({
    "start, false, 0, 1",
    "start, false, 1, 2",
    "start, true, -1, 2",
    "probe, false, 1, 1",
    "probe, true, 0, 2"
  })
  void theLastPlaceGoesByTurn(String operation, boolean urgent, int priority, int winner) {
    OrderRequest later = new OrderRequest(intent(2, call("b", operation, N1)), urgent, priority);
    take(opened(), requested(START), new LedgerEvent.OrderRequested(later));
    take(new LedgerEvent.DispatchDue(limits(9, 1, -1), 0));
    assertEquals(ImmutableSet.of(key(winner)), state.entries().keySet());
  }

  @Test
  void aBusyInstanceDoesNotBlockItsQueue() {
    take(opened(START), requested(intent(3, START.call())), requested(OTHER));
    assertEffects(WIDER, write(START, OTHER));
  }

  @ParameterizedTest
  @CsvSource({
    "start, false, SUCCEEDED, none",
    "start, true, SUCCEEDED, DONE",
    "start, false, FAILED, none",
    "start, true, FAILED, FAILED",
    "start, true, NEVER_BEGUN, none",
    "start, false, UNKNOWN, LOST",
    "stop, false, UNKNOWN, LOST",
    "demote, false, UNKNOWN, LOST",
    "notify, true, UNKNOWN, none"
  })
  void anEndedEntryStaysIfMoreMustFollow(
      String operation, boolean kept, LedgerEntryOutcome ending, String stage) {
    LedgerEntry entry = withKept(intent(1, call("a", operation, N1)), kept);
    take(opened(entry));
    assertEnds(ended(ending), entry, ending);
    assertEquals(stage, firstStage());
  }

  @Test
  void onlyASentOrderEndsOrIsOverdue() {
    take(opened());
    assertNotUnderWay();
    take(requested(withKept(START, true)), DISPATCH);
    assertNotUnderWay();
    take(WRITTEN, ended(LedgerEntryOutcome.SUCCEEDED));
    assertNotUnderWay();
  }

  @Test
  void aDeadlineAsksThePerformerAndEndsNothing() {
    LedgerEntry entry = intent(1, call("a", "start", REMOTE));
    take(opened(entry));
    assertEffects(
        new LedgerEvent.DeadlinePassed(key(1)),
        new LedgerEffect.StartDeadline(entry),
        new LedgerEffect.AskExecutor(N1));
    assertEquals(ImmutableList.of(entry), state.underWay());
  }

  @ParameterizedTest
  @CsvSource({
    "start, n1, n1, FAILED",
    "migrate_from, n1, n1, FAILED",
    "migrate_to, n1, n1, UNKNOWN",
    "start, remote, n1, UNKNOWN",
    "start, remote, remote, FAILED",
    "migrate_to, remote, remote, UNKNOWN"
  })
  void aFencingEndsOpenEntries(
      String operation, String node, String target, LedgerEntryOutcome ending) {
    LedgerEntry entry = intent(1, call("a", operation, new NodeName(node)));
    take(opened(entry));
    assertEffects(new LedgerEvent.NodeFenced(N2));
    assertEnds(new LedgerEvent.NodeFenced(new NodeName(target)), entry, ending);
  }

  @ParameterizedTest
  @CsvSource({
    "start, LOST, remote, FAILED",
    "start, LOST, n1, LOST",
    "migrate_to, LOST, remote, LOST",
    "start, DONE, remote, DONE"
  })
  void aFencingEndsTheOpenClaimsOfItsNode(
      String operation, LedgerEntry.Stage before, String target, String after) {
    take(opened(intent(1, call("a", operation, REMOTE)).at(before)));
    assertEffects(new LedgerEvent.NodeFenced(new NodeName(target)));
    assertEquals(after, firstStage());
  }

  @Test
  void aFencingWithdrawsAnUnsentOrder() {
    take(opened(), requested(START), DISPATCH);
    assertEnds(new LedgerEvent.NodeFenced(N1), START, LedgerEntryOutcome.NEVER_BEGUN);
    assertEffects(WRITTEN);
  }

  @Test
  void onlyAnEndedEntryIsReleased() {
    take(opened(START, OTHER.at(LedgerEntry.Stage.LOST)));
    assertRefuses(LedgerRefusal.NOT_ENDED, new LedgerEvent.EntryReleased(key(1)));
    assertRefuses(LedgerRefusal.NOT_ENDED, new LedgerEvent.EntryReleased(key(3)));
    take(new LedgerEvent.EntryReleased(key(2)));
    assertEffects(DISPATCH, write(START));
  }

  @Test
  void closingCancelsTheDeadlinesOfSentOrders() {
    take(opened(START), requested(OTHER), WIDER);
    assertEffects(new LedgerEvent.LedgerClosed(), new LedgerEffect.CancelDeadline(key(1)));
    assertEquals(LedgerState.CLOSED, state);
  }

  @Test
  void eachInvariantFindsItsFault() {
    take(opened(START));
    assertBreaks("ClosedIsEmpty", LedgerState.CLOSED.with(START));
    assertBreaks(
        "UnsentAwaitAWrite",
        state.with(
            new LedgerState.Writes(
                ImmutableList.of(),
                Claims.NONE,
                ImmutableList.of(),
                false,
                ImmutableSet.of(key(1)))));
    assertBreaks(
        "UnsentAreEntries",
        state.with(
            new LedgerState.Writes(
                ImmutableList.of(),
                Claims.NONE,
                ImmutableList.of(),
                true,
                ImmutableSet.of(key(2)))));
  }

  private static LedgerEvent opened(LedgerEntry... recorded) {
    return new LedgerEvent.LedgerOpened(ImmutableList.copyOf(recorded), ImmutableList.of());
  }

  private static LedgerEvent requested(LedgerEntry intent) {
    return new LedgerEvent.OrderRequested(new OrderRequest(intent, false, 0));
  }

  private static LedgerEvent seen(Optional<Claim.Role> role, Optional<TransitionKey> key) {
    return new LedgerEvent.ResourceSeen(new ObservedRole("a", N1, role, true, ""), key);
  }

  private static LedgerEvent ended(LedgerEntryOutcome ending) {
    return new LedgerEvent.OperationEnded(key(1), ending);
  }

  private static LedgerEffect write(LedgerEntry... entries) {
    return new LedgerEffect.WriteLedger(
        ImmutableList.copyOf(entries),
        new ClaimSection.Update(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), 0));
  }

  private String firstStage() {
    LedgerEntry entry = state.entries().get(key(1));
    return entry == null ? "none" : entry.stage().name();
  }

  private void take(LedgerEvent... events) {
    for (LedgerEvent event : events) {
      Step<LedgerState, LedgerEffect> step = new Ledger().step(state, event);
      assertEquals(Optional.empty(), step.refusal(), event::toString);
      state = step.state();
    }
  }

  private void assertEffects(LedgerEvent event, LedgerEffect... effects) {
    assertEquals(ImmutableList.copyOf(effects), new Ledger().step(state, event).effects());
    take(event);
  }

  private void assertSends(LedgerEvent event, LedgerEntry order) {
    assertEffects(event, new LedgerEffect.SendOrder(order), new LedgerEffect.StartDeadline(order));
  }

  private void assertEnds(LedgerEvent event, LedgerEntry entry, LedgerEntryOutcome ending) {
    assertEffects(
        event,
        new LedgerEffect.CancelDeadline(entry.key()),
        new LedgerEffect.ReportEnd(entry, ending));
  }

  private void assertNotUnderWay() {
    assertRefuses(LedgerRefusal.NOT_UNDER_WAY, ended(LedgerEntryOutcome.FAILED));
    assertRefuses(LedgerRefusal.NOT_UNDER_WAY, new LedgerEvent.DeadlinePassed(key(1)));
  }

  private void assertRefuses(LedgerRefusal reason, LedgerEvent event) {
    assertEquals(
        Step.<LedgerState, LedgerEffect>refuse(state, reason), new Ledger().step(state, event));
  }

  private static void assertBreaks(String invariant, LedgerState broken) {
    assertEquals(ImmutableList.of(invariant), LedgerInvariants.ALL.broken(broken));
  }
}
