package io.systole.protocol.operations;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;

/**
 * The conditions under which the ledger admits orders.
 *
 * @param members the cluster nodes that take orders
 * @param unheard whether a missing controller is still online in the CIB. That controller may have
 *     been the DC and sent unrecorded orders, so nothing is started, promoted or migrated
 * @param places the operation limits of the nodes that have a limit of their own
 * @param otherPlaces the operation limit of each node that is not in {@code places}
 * @param batch how many non-recurring operations may run in the cluster; 0 for any number
 * @param migrations how many migration operations may run on a node; negative for any number
 */
@RecordBuilder
public record OrderAdmissionLimits(
    ImmutableSortedSet<NodeName> members,
    boolean unheard,
    ImmutableSortedMap<NodeName, Places> places,
    Places otherPlaces,
    int batch,
    int migrations)
    implements OrderAdmissionLimitsBuilder.With {

  /**
   * How many operations a node runs at once.
   *
   * @param withProbes whether probes count. If not, the node's executor limits them by itself
   */
  public record Places(int count, boolean withProbes) {}

  public Places placesOf(NodeName node) {
    return places.getOrDefault(node, otherPlaces);
  }
}
