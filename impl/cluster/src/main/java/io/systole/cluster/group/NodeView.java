package io.systole.cluster.group;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/**
 * A view of the nodes as the engine reports it, without process groups.
 *
 * @param id the unique view id; on each node, it is greater than the id of the previous view
 * @param nodes the nodes of the view, never empty
 */
public record NodeView(ViewId id, ImmutableSortedSet<NodeName> nodes) {
  /** Whether the id of a process group's view was derived from the id of this view of nodes. */
  public boolean has(ViewId groupView) {
    return groupView.equals(
        ProcessGroupState.groupView(
            this, (int) (groupView.number() % ProcessGroupMachine.MAX_CHANGES_A_VIEW)));
  }
}
