package io.systole.protocol.attributes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.attributes.AttributeEdit.PurgeNode;
import io.systole.protocol.attributes.AttributeEdit.SetValue;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which values n2 keeps when it meets n1 again. */
class SnapshotMergeTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final AttributeKey SCORE = new AttributeKey(N2, "master-db");
  private static final AttributeKey OF_PEER = new AttributeKey(N1, "master-db");

  private final AttributeTable before =
      meet(started(N1, "only"), started(N2, "first"))
          .edited(new SetValue(SCORE, "1000"), N2)
          .edited(new SetValue(OF_PEER, "10"), N1);
  private final AttributeTable purged = before.edited(new PurgeNode(N2), N1);
  private final AttributeTable rebooted = started(N2, "second");

  @Test
  void restartedManagerGetsItsValuesBack() {
    assertEquals(before.texts(), meet(before, started(N2, "first")).texts());
  }

  @Test
  void rebootEndsValuesThatNobodyHasPurged() {
    assertEquals(ImmutableSortedMap.of(OF_PEER, "10"), meet(before, rebooted).texts());
  }

  @Test
  void correctionWinsAgainstATableWithoutBoots() {
    assertEquals(Optional.empty(), meet(before, rebooted).merge(withoutBoots(before)).text(SCORE));
  }

  @Test
  void valueOfTheNewBootOutweighsAnEarlierPurge() {
    CibWritePolicy delayed = new CibWritePolicy(false, Optional.of(5000L));
    AttributeTable met = meet(purged, rebooted.edited(new SetValue(SCORE, "5", delayed), N2));
    assertEquals(Optional.of("5"), met.text(SCORE));
    assertEquals(delayed, met.publication(SCORE));
  }

  @Test
  void purgeHoldsForANodeThatComesBackWithoutAReboot() {
    assertEquals(Optional.empty(), meet(purged, before).text(SCORE));
  }

  @Test
  void valueThatWasSetForANodeThatIsDownLastsForOneBoot() {
    AttributeTable met = meet(purged.edited(new SetValue(SCORE, "7"), N1), rebooted);
    assertEquals(Optional.of("7"), met.text(SCORE));
    assertEquals(Optional.empty(), meet(met, started(N2, "third")).text(SCORE));
  }

  @Test
  void ownValueFromAfterAPurgeEndsWithTheBoot() {
    AttributeTable late = purged.edited(new SetValue(SCORE, "7"), N2);
    assertEquals(Optional.empty(), meet(late, rebooted).text(SCORE));
  }

  @Test
  void updateInPlaceKeepsTheValues() {
    assertEquals(before.texts(), meet(withoutBoots(before), started(N2, "second")).texts());
  }

  @Test
  void bootIsForgottenWhileTheNodeRunsAnOlderVersion() {
    AttributeTable mixed = meet(before, withoutBoots(before));
    assertEquals(before.texts(), meet(mixed, started(N2, "second")).texts());
  }

  @Test
  void nodeThatHasMissedASweepLosesWhatWasDeletedAndKeepsWhatItHasSetSince() {
    AttributeTable common = set(started(N2, "first"), SCORE, new ChangeSequenceNumber(5, 1));
    AttributeTable absent = set(common, OF_PEER, new ChangeSequenceNumber(5, 2));
    AttributeTable met = meet(swept(common), asSent(absent));
    assertEquals(ImmutableSortedMap.of(OF_PEER, "1"), met.texts());
  }

  @Test
  void valueOfANewProcessWithALesserIncarnationIsNotTakenForSwept() {
    AttributeTable common = set(started(N2, "first"), SCORE, new ChangeSequenceNumber(5, 1));
    AttributeTable restarted = set(started(N2, "first"), SCORE, new ChangeSequenceNumber(3, 1));
    assertEquals(Optional.of("1"), meet(swept(common), restarted).text(SCORE));
  }

  @Test
  void sweptValueOfAnEarlierProcessStaysDeleted() {
    AttributeTable common = set(started(N2, "first"), SCORE, new ChangeSequenceNumber(5, 1));
    AttributeTable later = common.marked(N2, new ChangeSequenceNumber(9, 1));
    assertEquals(Optional.empty(), meet(common, swept(later)).text(SCORE));
  }

  private static AttributeTable set(
      AttributeTable table, AttributeKey key, ChangeSequenceNumber mark) {
    return table.marked(N2, mark).edited(new SetValue(key, "1"), N2);
  }

  /** The table after the score was deleted, and that was forgotten. */
  private static AttributeTable swept(AttributeTable table) {
    AttributeTable deleted = table.edited(new AttributeEdit.DeleteValue(SCORE), N1);
    return deleted.forgetting(deleted.deleted());
  }

  private static AttributeTable asSent(AttributeTable table) {
    var sent =
        AttributesMessageCodec.encode(new AttributesMessage.Snapshot(new ViewId(1, N1), table));
    return ((AttributesMessage.Snapshot) AttributesMessageCodec.decode(sent)).table();
  }

  private static AttributeTable started(NodeName node, String boot) {
    return AttributesState.initial(node, 1, boot).table();
  }

  /** The table as an older version sends it. */
  private static AttributeTable withoutBoots(AttributeTable table) {
    return table.withBoots(ImmutableSortedMap.of());
  }

  private static AttributeTable meet(AttributeTable ofFirst, AttributeTable ofSecond) {
    return SnapshotMerge.of(ImmutableSortedMap.of(N1, ofFirst, N2, ofSecond));
  }
}
