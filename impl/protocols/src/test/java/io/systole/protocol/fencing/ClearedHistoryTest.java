package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Clearing hides finished operations, and only those. */
class ClearedHistoryTest {

  private static final FencingRecord PENDING = OneFencer.PEERS;
  private static final FencingHistory OPEN = FencingHistory.EMPTY.plus(PENDING);
  private static final FencingHistory ENDED =
      OPEN.plus(PENDING.concluded(new Conclusion(FencingStatus.FAILED, Optional.empty(), "", 0)));
  private static final List<OperationId> IDS = List.of(PENDING.id());

  @Test
  void aMessageIsReadAsItWasWritten() {
    assertEquals(IDS, ClearedHistory.read(ClearedHistory.write(ImmutableList.copyOf(IDS))));
  }

  @Test
  void aPendingOperationIsNeitherClearedNorHidden() {
    assertEquals(List.of(), ClearedHistory.ended(OPEN, ""));
    assertEquals(OPEN, ClearedHistory.NONE.plus(IDS).visible(OPEN));
  }

  @Test
  void onlyTheNamedOperationsAreHidden() {
    assertEquals(FencingHistory.EMPTY, ClearedHistory.NONE.plus(IDS).visible(ENDED));
    assertEquals(ENDED, ClearedHistory.NONE.plus(List.of(id(2))).visible(ENDED));
  }

  @Test
  void aTargetSelectsItsOperations() {
    assertEquals(IDS, ClearedHistory.ended(ENDED, ""));
    assertEquals(IDS, ClearedHistory.ended(ENDED, OneFencer.LOST.value()));
    assertEquals(List.of(), ClearedHistory.ended(ENDED, "n2"));
  }

  @Test
  void theOldestAreDroppedBeyondTheLengthOfAHistory() {
    List<OperationId> many =
        LongStream.rangeClosed(1, FencingHistory.MAX_RECORDS + 1)
            .mapToObj(ClearedHistoryTest::id)
            .toList();
    assertEquals(id(2), ClearedHistory.NONE.plus(many).cleared().first());
  }

  private static OperationId id(long counter) {
    return new OperationId(counter, OneFencer.N2, 1);
  }
}
