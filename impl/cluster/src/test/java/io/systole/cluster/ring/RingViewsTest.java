package io.systole.cluster.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.xml.Element;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RingViewsTest {

  private static final NodeName A = new NodeName("a");

  /**
   * Small sequences give the numbers that earlier versions compute, which a rolling upgrade needs.
   */
  @Test
  void viewsAreOrderedOverAllRingSequences() throws Exception {
    ViewId before = new ViewId(0, A);
    for (long sequence :
        new long[] {
          4, (1L << 25) - 1, 1L << 25, (1L << 26) + 4, Long.MAX_VALUE, Long.MIN_VALUE, -1
        }) {
      RingId ring = new RingId(sequence, A);
      ViewId id = RingViews.id(ring, 7);

      assertTrue(before.compareTo(id) < 0, id::toString);
      assertTrue(RingViews.isOf(id, ring));
      assertFalse(RingViews.isOf(before, ring));
      assertEquals(
          new BigInteger(Long.toUnsignedString(sequence))
              .shiftLeft(38)
              .add(BigInteger.valueOf(7))
              .toString(),
          id.digits());
      assertEquals(Optional.of(id), ViewId.parse(id.digits(), A));
      RingMessage message = new RingMessage.Said(ring, Element.of("x"));
      assertEquals(message, RingMessageCodec.decode(RingMessageCodec.encode(message)));
      before = id;
    }
  }
}
