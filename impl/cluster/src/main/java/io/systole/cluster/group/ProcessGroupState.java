package io.systole.cluster.group;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;

/**
 * The state of the groups on one node.
 *
 * @param incarnation the id of this node's engine, different after each restart
 * @param local maps each group that a local process has asked to join to the join's serial number
 * @param nextSerial the serial number of the next join, greater than every number used
 * @param phase shows whether the nodes of the current view have agreed on the groups' members
 * @param incarnations the incarnation of each node at the last such agreement
 * @param members the members of each group, as of the last change in agreed order
 * @param waiting this node's outgoing messages, which wait until the nodes have agreed
 */
@RecordBuilder
public record ProcessGroupState(
    NodeName self,
    long incarnation,
    AnnouncedQuorumSettings quorum,
    ImmutableSortedMap<String, Long> local,
    long nextSerial,
    Phase phase,
    ImmutableSortedMap<NodeName, Long> incarnations,
    ImmutableSortedMap<String, ImmutableSortedMap<NodeName, MembershipId>> members,
    ImmutableList<GroupMessage> waiting)
    implements ProcessGroupStateBuilder.With {

  /** Whether this node has a view, and whether the view's nodes have exchanged their state. */
  public sealed interface Phase {

    /** No view has been reported yet. */
    record Starting() implements Phase {}

    /** The nodes of a new view exchange their state; {@code announced} has the states received. */
    record Transferring(
        NodeView view, ImmutableSortedMap<NodeName, GroupMessage.Announced> announced)
        implements Phase {}

    /**
     * The nodes of the view have exchanged their state, and all know the same group members.
     *
     * @param changes 1 plus the number of joins and leaves in this view so far
     */
    record Agreed(NodeView view, int changes) implements Phase {}

    /** The engine is gone. */
    record Lost() implements Phase {}
  }

  public static ProcessGroupState initial(NodeName self, long incarnation, QuorumPolicy policy) {
    return new ProcessGroupState(
        self,
        incarnation,
        policy.claim(),
        ImmutableSortedMap.of(),
        1,
        new Phase.Starting(),
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        ImmutableList.of());
  }

  public ImmutableSortedMap<NodeName, MembershipId> members(String group) {
    return members.getOrDefault(group, ImmutableSortedMap.of());
  }

  /** Whether this node's process has joined the group, and all nodes have agreed on that. */
  boolean isIn(String group) {
    Long serial = local.get(group);
    return serial != null && new MembershipId(incarnation, serial).equals(members(group).get(self));
  }

  GroupMessage.Announced announcement() {
    return new GroupMessage.Announced(incarnation, quorum, local);
  }

  /** Builds a group view's id from the node view's id and a count of the joins and leaves. */
  static ViewId groupView(NodeView view, int change) {
    return new ViewId(
        view.id().number() * ProcessGroupMachine.MAX_CHANGES_A_VIEW + change, view.id().creator());
  }

  ProcessGroupState withLocal(ImmutableSortedMap<String, Long> newLocal, long newNextSerial) {
    return withLocal(newLocal).withNextSerial(newNextSerial);
  }

  ProcessGroupState completed(
      AnnouncedQuorumSettings newQuorum,
      ImmutableSortedMap<NodeName, Long> newIncarnations,
      ImmutableSortedMap<String, ImmutableSortedMap<NodeName, MembershipId>> newMembers) {
    return withQuorum(newQuorum).withIncarnations(newIncarnations).withMembers(newMembers);
  }
}
