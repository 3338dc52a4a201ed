package io.systole.protocol.fencing;

import static io.systole.protocol.fencing.OneFencer.LOST;
import static io.systole.protocol.fencing.OneFencer.N1;
import static io.systole.protocol.fencing.OneFencer.N2;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The fencer of n1 sees fencings of n4. Each step takes a second. */
class WitnessedFencingsTest {

  private static final FencingEvent LOCAL = new FencingEvent.ClockTold(0);

  private FencingState state = FencingState.initial(N1, 1);
  private WitnessedFencings witness = WitnessedFencings.NONE;
  private Duration now = Duration.ZERO;
  private long numbers;

  @Test
  void aSuccessGoesWithItsRecord() {
    end(begin(), FencingStatus.SUCCEEDED);
    step(LOCAL, state.with(FencingHistory.EMPTY));
    assertEquals(WitnessedFencings.NONE, witness);
  }

  @Test
  void aPendingFencingOfAnotherNodeDoesNotMatter() {
    Aim other = new Aim(N2, FencingAction.OFF);
    record(
        new FencingRecord(next().id(), other, "c", 1, Optional.empty(), Optional.empty()), LOCAL);
    end(begin(), FencingStatus.SUCCEEDED);
    assertTrue(counts());
  }

  @Test
  void aFencingThatWasSeenFromItsBeginningCounts() {
    FencingRecord record = begin();
    assertEquals(Optional.empty(), success());
    end(record, FencingStatus.SUCCEEDED);
    assertEquals(Duration.ofSeconds(1), success().orElseThrow().watch().began());
    assertEquals(Duration.ofSeconds(2), success().orElseThrow().ended());
    assertTrue(witness.watched().isEmpty());
  }

  @Test
  void aFailureDoesNotCount() {
    end(begin(), FencingStatus.FAILED);
    assertEquals(WitnessedFencings.NONE, witness);
  }

  @Test
  void aTargetThatIsStillInTheViewHasNotReturned() {
    view(true, true);
    end(begin(), FencingStatus.SUCCEEDED);
    view(true, true);
    view(false, false);
    assertTrue(counts());
  }

  @Test
  void theReturnOfTheEngineIsMarkedAndThatOfTheFencerEndsIt() {
    end(begin(), FencingStatus.SUCCEEDED);
    view(true, false);
    view(false, false);
    assertTrue(success().orElseThrow().watch().returned());
    view(true, true);
    view(false, false);
    assertEquals(Optional.empty(), success());
  }

  @Test
  void aFencingThatWasLearnedFromAHistoryDoesNotCount() {
    FencingRecord record = next();
    var history = new FencingMessage.History(1, Optional.empty(), ImmutableList.of(record));
    record(record, new FencingEvent.MessageDelivered(N2, history));
    end(record, FencingStatus.SUCCEEDED);
    assertEquals(Optional.empty(), success());
  }

  @Test
  void aResultThatWasNeverPendingCountsOnlyIfItIsAConfirmation() {
    begin();
    end(next(), FencingStatus.SUCCEEDED);
    assertFalse(counts());
    view(true, true);
    FencingRecord confirmed = concluded(next(), FencingStatus.SUCCEEDED);
    var result = new FencingMessage.Result(confirmed, ImmutableSortedSet.of(), true);
    record(confirmed, new FencingEvent.MessageDelivered(N2, result));
    assertTrue(counts());
  }

  /** Spec: Witness!ValidHoldsNothing, on drawn runs. */
  @Test
  void aNodeWhoseFencingCountsHoldsNothing() {
    Random random = new Random(1);
    Deque<FencingRecord> pending = new ArrayDeque<>();
    boolean holds = true;
    boolean acted = false;
    int counted = 0;
    for (int i = 0; i < 2000; i++) {
      int choice = random.nextInt(6);
      if (choice == 0 && pending.size() < 2) {
        pending.add(begin());
      } else if (choice == 1) {
        holds = true;
        view(false, false);
        view(true, random.nextBoolean());
      } else if (choice < 4 && !pending.isEmpty()) {
        acted = true;
        holds = false;
      } else if (!pending.isEmpty()) {
        end(pending.remove(), acted ? FencingStatus.SUCCEEDED : FencingStatus.FAILED);
        acted &= !pending.isEmpty();
      }
      assertFalse(counts() && holds, "step " + i);
      counted += counts() ? 1 : 0;
    }
    assertTrue(counted > 100, "fencings counted in " + counted + " steps");
  }

  private Optional<WitnessedFencings.Success> success() {
    return Optional.ofNullable(witness.valid().get(LOST));
  }

  private boolean counts() {
    return success().filter(one -> !one.watch().returned()).isPresent();
  }

  private FencingRecord next() {
    return new FencingRecord(
        new OperationId(++numbers, N2, 1),
        OneFencer.OFF,
        "c",
        1,
        Optional.empty(),
        Optional.empty());
  }

  private FencingRecord begin() {
    FencingRecord record = next();
    record(record, LOCAL);
    return record;
  }

  private void end(FencingRecord record, FencingStatus status) {
    record(concluded(record, status), LOCAL);
  }

  private static FencingRecord concluded(FencingRecord record, FencingStatus status) {
    return record.concluded(new Conclusion(status, Optional.of(N2), "", 0));
  }

  private void record(FencingRecord record, FencingEvent event) {
    step(event, state.with(state.history().plus(record)));
  }

  private void view(boolean engine, boolean fencer) {
    View view = new View(new ViewId(++numbers, N1), with(engine), with(fencer), 1, true);
    step(new FencingEvent.ViewChanged(view), state.withView(view));
  }

  private static ImmutableSortedSet<NodeName> with(boolean target) {
    return target ? ImmutableSortedSet.of(N1, N2, LOST) : ImmutableSortedSet.of(N1, N2);
  }

  private void step(FencingEvent event, FencingState after) {
    now = now.plusSeconds(1);
    witness = witness.after(new WitnessedFencings.Change(state, event, after, now));
    state = after;
  }
}
