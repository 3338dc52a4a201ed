package io.systole.protocol.attributes;

import java.util.Comparator;

/**
 * Identifies the boot of a node during which that node's attributes were set.
 *
 * @param id differs after each boot of the node, and stays if only its daemons restart
 * @param purged whether all of the node's attributes were deleted while it was away. Values that
 *     other nodes set for it afterwards stay valid when the node returns.
 */
public record NodeBoot(String id, boolean purged) {

  private static final Comparator<NodeBoot> ORDER =
      Comparator.comparing(NodeBoot::id).thenComparing(NodeBoot::purged);

  /**
   * Picks one of two boot ids of a node arbitrarily, since the ids do not show which is newer. When
   * the node returns, it reports its current id.
   */
  NodeBoot merge(NodeBoot other) {
    return ORDER.compare(this, other) >= 0 ? this : other;
  }
}
