package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import org.junit.jupiter.api.Test;

/** The fencer of n1 meets n2 and n3. */
class KnownBootIdsTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N3 = new NodeName("n3");
  private static final Element HISTORY = Element.of("history");

  @Test
  void aLostNodeKeepsItsLastBoot() {
    assertEquals("a", lost(N1, "a").of(N3));
  }

  @Test
  void aNewFencerLearnsTheBootOfAnAbsentNode() {
    KnownBootIds fresh = KnownBootIds.initial(N1, "own").inView(ImmutableSortedSet.of(N1, N2));
    assertEquals(KnownBootIds.UNKNOWN, fresh.of(N3));
    assertEquals("a", fresh.after(N2, lost(N2, "a").addedTo(HISTORY)).of(N3));
  }

  @Test
  void aConflictLastsUntilTheNodeReportsItsBoot() {
    Element other = lost(N2, "b").addedTo(HISTORY);
    KnownBootIds doubtful = lost(N1, "a").after(N2, other).after(N2, other);
    assertEquals(KnownBootIds.UNKNOWN, doubtful.of(N3));
    assertEquals("c", met(doubtful, "c").after(N2, other).of(N3));
  }

  @Test
  void aReturningNodeHasNoBootUntilItReportsOne() {
    KnownBootIds back = lost(N1, "a").inView(ImmutableSortedSet.of(N1, N3));
    assertEquals(KnownBootIds.UNKNOWN, back.of(N3));
    assertEquals(KnownBootIds.UNKNOWN, back.after(N3, HISTORY).of(N3), "an older version");
  }

  private static KnownBootIds lost(NodeName self, String boot) {
    return met(KnownBootIds.initial(self, "own"), boot).inView(ImmutableSortedSet.of(N1, N2));
  }

  private static KnownBootIds met(KnownBootIds known, String boot) {
    return known
        .inView(ImmutableSortedSet.of(N1, N2, N3))
        .after(N3, KnownBootIds.initial(N3, boot).addedTo(HISTORY));
  }
}
