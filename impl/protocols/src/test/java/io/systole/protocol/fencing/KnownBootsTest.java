package io.systole.protocol.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import org.junit.jupiter.api.Test;

/** The fencer of n1 meets n2 and n3. */
class KnownBootsTest {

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
    KnownBoots fresh = KnownBoots.initial(N1, "own").inView(ImmutableSortedSet.of(N1, N2));
    assertEquals(KnownBoots.UNKNOWN, fresh.of(N3));
    assertEquals("a", fresh.after(N2, lost(N2, "a").addedTo(HISTORY)).of(N3));
  }

  @Test
  void aConflictLastsUntilTheNodeReportsItsBoot() {
    Element other = lost(N2, "b").addedTo(HISTORY);
    KnownBoots doubtful = lost(N1, "a").after(N2, other).after(N2, other);
    assertEquals(KnownBoots.UNKNOWN, doubtful.of(N3));
    assertEquals("c", met(doubtful, "c").after(N2, other).of(N3));
  }

  @Test
  void aReturningNodeHasNoBootUntilItReportsOne() {
    KnownBoots back = lost(N1, "a").inView(ImmutableSortedSet.of(N1, N3));
    assertEquals(KnownBoots.UNKNOWN, back.of(N3));
    assertEquals(KnownBoots.UNKNOWN, back.after(N3, HISTORY).of(N3), "an older version");
  }

  private static KnownBoots lost(NodeName self, String boot) {
    return met(KnownBoots.initial(self, "own"), boot).inView(ImmutableSortedSet.of(N1, N2));
  }

  private static KnownBoots met(KnownBoots known, String boot) {
    return known
        .inView(ImmutableSortedSet.of(N1, N2, N3))
        .after(N3, KnownBoots.initial(N3, boot).addedTo(HISTORY));
  }
}
