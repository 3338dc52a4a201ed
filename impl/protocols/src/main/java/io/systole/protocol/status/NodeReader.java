package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import io.systole.protocol.nodes.ExpectedNodeStates;
import io.systole.protocol.nodes.NodesEvent;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reads the facts about nodes that the other machines need from the CIB and the attributes. */
public record NodeReader(StatusState state) {

  static final String SHUTDOWN = "shutdown";

  public ExpectedNodeStates expectations() {
    return new ExpectedNodeStates(
        recorded(NodeState::isExpectedUp), recorded(NodeState::isExpectedDown));
  }

  /** The cluster nodes that have a {@code <node_state>} in the CIB. */
  public ImmutableSortedSet<NodeName> clusterNodes() {
    return recorded(node -> !node.isRemote());
  }

  private ImmutableSortedSet<NodeName> recorded(Predicate<NodeState> condition) {
    return NodeState.in(state.cib().status()).stream()
        .filter(condition)
        .flatMap(node -> node.name().stream())
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  /** The faults of a view's nodes, as the CIB records them and as the nodes report them. */
  public NodesEvent faults(View view) {
    ImmutableSortedMap.Builder<NodeName, String> recorded = ImmutableSortedMap.naturalOrder();
    ImmutableSortedMap.Builder<NodeName, String> reported = ImmutableSortedMap.naturalOrder();
    for (NodeName node : view.nodes()) {
      state
          .cib()
          .nodeState(node)
          .ifPresent(known -> recorded.put(node, new NodeState(known).fault()));
      Optional.ofNullable(state.attributesOf(node).get(FaultAttributes.DAEMON_FAULT))
          .ifPresent(fault -> reported.put(node, fault));
    }
    return new NodesEvent.FaultsObserved(
        view.members(), recorded.buildOrThrow(), reported.buildOrThrow());
  }

  /** The nodes of a view whose replicas can't store the CIB. */
  public ImmutableSortedSet<NodeName> withoutDisk(View view) {
    return SortedCollections.only(
        view.nodes(), node -> state.attributesOf(node).containsKey(NodeState.DISK_FAULT));
  }

  public boolean isLeaving(NodeName node) {
    return state.attributesOf(node).containsKey(SHUTDOWN);
  }

  /** Whether the node has shut down cleanly, may leave, or was fenced. */
  public boolean isExpectedDown(NodeName node) {
    return NodeStates.isExpectedDown(state.cib(), node);
  }

  /** Whether the CIB shows the controller of any of these nodes as online. */
  public boolean showsAnyController(Set<NodeName> nodes) {
    return nodes.stream()
        .flatMap(node -> state.cib().nodeState(node).stream())
        .anyMatch(node -> new NodeState(node).hasController());
  }
}
