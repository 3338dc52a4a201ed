package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissedFencingTest {

  private static final NodeName SELF = new NodeName("n1");
  private static final NodeName OTHER = new NodeName("n2");
  private static final FencingState START = FencingState.initial(SELF, 1).withEpoch(epoch(5));
  private static final MissedFencing FENCER = MissedFencing.initial("b").in(START);

  @Test
  void aNodeThatWasPartedFindsItsOwnFencing() {
    FencingRecord missed = fencing(SELF, FencingAction.REBOOT, FencingStatus.SUCCEEDED, 6);
    assertEquals(ImmutableList.of(missed), found(FENCER, missed));
  }

  @Test
  void whatWasKnownOrIsNoEndOfThisNodeIsNotFound() {
    FencingRecord known = fencing(SELF, FencingAction.OFF, FencingStatus.SUCCEEDED, 6);
    FencingState before = START.with(START.history().plus(known));
    assertEquals(ImmutableList.of(), FENCER.found(before, before));
    assertEquals(
        ImmutableList.of(),
        found(FENCER, fencing(OTHER, FencingAction.OFF, FencingStatus.SUCCEEDED, 6)));
    assertEquals(
        ImmutableList.of(),
        found(FENCER, fencing(SELF, FencingAction.ON, FencingStatus.SUCCEEDED, 6)));
    assertEquals(
        ImmutableList.of(),
        found(FENCER, fencing(SELF, FencingAction.OFF, FencingStatus.FAILED, 6)));
  }

  @Test
  void theFencingThatEndedAnEarlierRunOfTheNodeIsNotFound() {
    FencingRecord old = fencing(SELF, FencingAction.REBOOT, FencingStatus.SUCCEEDED, 5);
    assertEquals(ImmutableList.of(), found(FENCER, old));
    assertEquals(ImmutableList.of(), found(MissedFencing.initial("b"), old));
    assertEquals(FENCER, FENCER.in(START.withEpoch(epoch(9))), "only the first epoch counts");
  }

  @ParameterizedTest
  @CsvSource({"b, 1, 1", "a, 9, 0", "'', 9, 0"})
  void theBootDecidesWhateverTheEpochIs(String boot, long epoch, int found) {
    FencingRecord plain = fencing(SELF, FencingAction.OFF, FencingStatus.SUCCEEDED, epoch);
    FencingRecord named =
        FencingRecordXml.decode(FencingRecordXml.encode(plain).with("boot", boot));
    assertEquals(found, found(FENCER, named).size());
    assertEquals(named, plain.merge(named), "an older version drops the boot");
  }

  private static ImmutableList<FencingRecord> found(MissedFencing fencer, FencingRecord record) {
    return fencer.found(START, START.with(START.history().plus(record)));
  }

  private static FencingRecord fencing(
      NodeName target, FencingAction action, FencingStatus status, long epoch) {
    return new FencingRecord(
        new OperationId(1, OTHER, 1),
        new Aim(target, action),
        "controller",
        0,
        Optional.of(epoch(epoch)),
        Optional.of(new Conclusion(status, Optional.of(OTHER), "", 0)));
  }

  private static Epoch epoch(long number) {
    return new Epoch(number, OTHER);
  }
}
