package io.systole.protocol.attributes;

import java.util.Comparator;

/**
 * Identifies the boot of a node during which that node's attributes were set.
 *
 * @param id changes with each boot of the node, but not when its daemons restart
 * @param purged whether the node's attributes were purged while the node was absent. Other nodes
 *     can set new values for a purged node, and these values survive its return.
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
