package io.systole.protocol.attributes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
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
    Publication delayed = new Publication(false, Optional.of(5000L));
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
