package io.systole.cluster.ring;

import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/**
 * Identifies a ring: the engine's set of nodes from one membership change to the next.
 *
 * @param sequence an unsigned 64-bit number; on each node it is greater than that of the previous
 *     ring, even after a restart
 * @param creator the node that formed the ring, which distinguishes the sides of a partition
 */
public record RingId(long sequence, NodeName creator) {

  /** Whether the view with this id was formed in this ring. */
  public boolean has(ViewId view) {
    return RingViews.isOf(view, this);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(sequence) + "@" + creator;
  }
}
