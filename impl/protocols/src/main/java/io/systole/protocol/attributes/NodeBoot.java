package io.systole.protocol.attributes;

import java.util.Comparator;

/**
 * Records during which boot of a node the table's attributes of that node were set.
 *
 * @param id differs after each boot of the node, and stays if only its daemons restart
 * @param purged whether the node's attributes were purged while it was away. Values that other
 *     nodes set after the purge stay valid when the node returns.
 */
public record NodeBoot(String id, boolean purged) {

  private static final Comparator<NodeBoot> ORDER =
      Comparator.comparing(NodeBoot::id).thenComparing(NodeBoot::purged);

  /**
   * Picks one of two boots arbitrarily, as boot ids have no order in time. When the node returns,
   * it reports its real boot.
   */
  NodeBoot merge(NodeBoot other) {
    return ORDER.compare(this, other) >= 0 ? this : other;
  }
}
