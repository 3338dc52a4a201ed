package io.systole.protocol.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.EditResult;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState.Copy;
import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The rule by which one history wins, one criterion at a time. */
class CibAdoptionRulesTest {

  private static final NodeName A = new NodeName("a");
  private static final NodeName B = new NodeName("b");
  private static final Epoch MEETING = new Epoch(99, A);
  private static final Copy EMPTIED = CibState.initial(A, StoredCib.NOTHING).copy();
  private static final Copy COMMON = changed(majority(EMPTIED, 10), "common");

  @Test
  void theOnlyHistoryWithChangesGoesOn() {
    Copy a = changed(alone(COMMON, 11, A, Basis.UNFENCED), "x");

    assertEquals("a wins", meet(a, alone(COMMON, 20, B, Basis.TAKEOVER)));
    assertEquals("a wins", meet(a, majority(COMMON, 20)));
  }

  @Test
  void theFencedHalfLosesAnUnacknowledgedChangeWithoutANotice() {
    assertEquals("a wins", meet(alone(COMMON, 11, A, Basis.FENCING), changed(COMMON, "x")));
  }

  @Test
  void ofEqualPartsTheHigherVersionWins() {
    assertEquals(
        "a wins, b aside",
        meet(
            changed(alone(COMMON, 11, A, Basis.UNFENCED), "x", "y"),
            changed(alone(COMMON, 20, B, Basis.UNFENCED), "z")));
  }

  @Test
  void theTrunkOutranksAHigherVersion() {
    assertEquals(
        "a wins, b aside",
        meet(
            changed(alone(COMMON, 11, A, Basis.FENCING), "x"),
            changed(alone(COMMON, 20, B, Basis.UNFENCED), "y", "z")));
  }

  @Test
  void aTakeoverOutranksTheTrunkAndAdminEpochOutranksBoth() {
    Copy a = changed(alone(COMMON, 11, A, Basis.TAKEOVER), "x");
    Copy b = changed(majority(COMMON, 20), "y", "z");

    assertEquals("a wins, b aside", meet(a, b));
    assertEquals("b wins, a aside", meet(a, b.with(b.cib().withVersion(new CibVersion(1, 0, 0)))));
  }

  @Test
  void anEmptiedNodeLosesButKeepsItsChangesAlthoughItsEpochsLookOld() {
    Copy a = majority(changed(alone(COMMON, 11, B, Basis.UNFENCED), "x"), 12);

    assertEquals("a wins, b aside", meet(a, changed(alone(EMPTIED, 1, B, Basis.TAKEOVER), "y")));
  }

  @Test
  void equalChangesAreNoConflict() {
    assertEquals(
        "a wins",
        meet(
            changed(alone(COMMON, 12, A, Basis.UNFENCED), "x"),
            changed(alone(COMMON, 11, B, Basis.UNFENCED), "x")));
  }

  @Test
  void aLoserThatHasMissedTheEndOfTheRoundSetsItsCopyAsideLaterAndOnce() {
    Copy a = changed(alone(COMMON, 11, A, Basis.TAKEOVER), "x");
    Copy b = changed(alone(COMMON, 11, B, Basis.UNFENCED), "y");
    Copy joined = histories(summary(a), summary(b)).joined(a.cib(), new Epoch(12, A));

    assertEquals("a wins, b aside", meet(joined, b));
    assertEquals("a wins", meet(changed(majority(joined, 13), "z"), joined));
  }

  @Test
  void besideAnOlderVersionTheTermDecidesAndTheLoserIsStillKept() {
    Copy a = changed(alone(COMMON, 11, A, Basis.TAKEOVER), "x");
    Copy b = majority(COMMON, 20);
    CibAdoptionRules mixed =
        histories(summary(a), new CibMessage.Summary(MEETING, true, b.summary(), Optional.empty()));

    assertEquals(B, mixed.source());
    assertTrue(a.isDisplacedBy(mixed.joined(b.cib(), MEETING), A));
  }

  @Test
  void aLineageSurvivesItsMessageAndEndsWithTheReturnOfAFencedHalf() throws CibException {
    Copy a = changed(alone(COMMON, 11, A, Basis.TAKEOVER), "x");
    CibMessage rich =
        summary(
            histories(summary(a), summary(changed(alone(COMMON, 11, B, Basis.UNFENCED), "y")))
                .joined(a.cib(), MEETING));

    assertEquals(rich, CibMessageCodec.read(CibMessageCodec.write(rich)));
    assertEquals(
        Optional.empty(),
        majority(changed(alone(COMMON, 11, A, Basis.FENCING), "x"), 12).lineage());
  }

  private static String meet(Copy a, Copy b) {
    CibAdoptionRules histories = histories(summary(a), summary(b));
    Copy joined = histories.joined((histories.source().equals(A) ? a : b).cib(), MEETING);
    return histories.source()
        + " wins"
        + (a.isDisplacedBy(joined, A) ? ", a aside" : "")
        + (b.isDisplacedBy(joined, B) ? ", b aside" : "");
  }

  private static CibAdoptionRules histories(CibMessage.Summary a, CibMessage.Summary b) {
    return new CibAdoptionRules(ImmutableSortedMap.of(A, a, B, b), B);
  }

  private static CibMessage.Summary summary(Copy copy) {
    return new CibMessage.Summary(MEETING, true, copy.summary(), Optional.of(copy.descent()));
  }

  private static Copy majority(Copy copy, int epoch) {
    return copy.promising(new Epoch(epoch, B)).begun(Optional.empty());
  }

  private static Copy alone(Copy copy, int epoch, NodeName dc, Basis basis) {
    return copy.promising(new Epoch(epoch, dc))
        .begun(Optional.of(new Survivors(ImmutableSortedSet.of(dc), basis)));
  }

  private static Copy changed(Copy before, String... resources) {
    Copy copy = before;
    for (String id : resources) {
      CibChange change =
          CibChange.of(
              new CibEdit.Create(
                  "resources", Element.of("primitive", "id", id, "class", "systemd", "type", id)));
      copy = copy.with(((EditResult.Applied) change.applyTo(copy.cib())).cib());
    }
    return copy;
  }
}
