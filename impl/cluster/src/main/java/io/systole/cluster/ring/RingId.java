package io.systole.cluster.ring;

import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/**
 * Names a ring, which is what the engine calls its nodes as long as none comes or goes.
 *
 * @param sequence 64 bits without a sign; greater on each node than that of the ring before, also
 *     after a restart
 * @param creator the node that formed it, which distinguishes the sides of a partition
 */
public record RingId(long sequence, NodeName creator) {

  /** Whether a view of a group belongs to this ring. */
  public boolean has(ViewId view) {
    return RingViews.isOf(view, this);
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(sequence) + "@" + creator;
  }
}
