package io.systole.simulation;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cluster.group.ProcessGroupMachine;
import io.systole.cluster.ring.QuorumState;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.node.config.EngineQuorum;
import io.systole.node.config.NodeConfiguration;
import io.systole.simulation.engine.InProcessNetwork;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Corosync's list of nodes and its quorum, in place of those of the simulated engine.
 *
 * <p>Source: votequorum(5), corosync-qdevice(8).
 */
final class Votequorum {

  private final Site.Quorum kind;
  private final InProcessNetwork network;
  private final Map<NodeName, Memory> memories = new TreeMap<>();

  /** All groups of one view of the nodes receive the same quorum. */
  private final Map<ViewId, QuorumState> decided = new HashMap<>();

  private ImmutableSortedSet<NodeName> listed;

  /** The nodes that have the device's vote, until they lose their power. */
  private final Set<NodeName> favoured = new TreeSet<>();

  /**
   * The state of one Corosync.
   *
   * @param released whether it need not wait for all nodes
   */
  private record Memory(int expected, boolean released, boolean quorate) {}

  Votequorum(Site.Quorum kind, InProcessNetwork network) {
    this.kind = kind;
    this.network = network;
    this.listed = network.names();
  }

  ImmutableSortedSet<NodeName> listed() {
    return listed;
  }

  /** The engine's part of each node's configuration. */
  NodeConfiguration.Engine engine(List<NodeConfiguration.Member> machines) {
    boolean minority =
        isTwoNode()
            || kind == Site.Quorum.DEVICE
            || kind == Site.Quorum.TIE_BREAKER
            || kind == Site.Quorum.LAST_MAN_STANDING;
    return new NodeConfiguration.Engine(
        NodeConfiguration.EngineType.COROSYNC,
        listed.size(),
        isTwoNode(),
        Optional.empty(),
        machines.stream()
            .filter(member -> listed.contains(member.node()))
            .collect(toImmutableList()),
        minority,
        EngineQuorum.embedded(listed.size(), listed.size(), isTwoNode()),
        Optional.empty());
  }

  /** The view with the quorum that Corosync would give it. */
  View counted(View view) {
    ViewId ring =
        new ViewId(
            view.id().number() / ProcessGroupMachine.MAX_CHANGES_A_VIEW, view.id().creator());
    QuorumState state = decided.computeIfAbsent(ring, _ -> count(view.nodes()));
    return new View(view.id(), view.nodes(), view.members(), state.quorum(), state.quorate());
  }

  boolean isQuorate(NodeName node) {
    return memory(node).quorate();
  }

  void powerLost(NodeName node) {
    memories.remove(node);
    favoured.remove(node);
  }

  /** All running nodes reload a list. */
  void list(Set<NodeName> nodes) {
    listed = ImmutableSortedSet.copyOf(nodes);
    expect(Sets.filter(listed, network::isUp), listed.size());
  }

  /** Sets the expected votes of a part, and ends its wait for all nodes. */
  void expect(Set<NodeName> part, int votes) {
    part.forEach(node -> memories.put(node, new Memory(votes, true, isQuorate(node))));
    // A lost message is the simulated engine's way to a new view of the same nodes.
    part.stream().findFirst().ifPresent(network::lose);
  }

  private QuorumState count(ImmutableSortedSet<NodeName> nodes) {
    int size = nodes.size();
    int expected = nodes.stream().mapToInt(node -> memory(node).expected()).reduce(size, Math::max);
    boolean released = size == expected || nodes.stream().anyMatch(node -> memory(node).released());
    int needed = isTwoNode() ? 1 : expected / 2 + 1;
    boolean quorate = released && (size >= needed || (2 * size == expected && winsTie(nodes)));
    if (quorate) {
      favoured.clear();
      favoured.addAll(Sets.filter(nodes, network::isUp));
    }
    int next = quorate && kind == Site.Quorum.LAST_MAN_STANDING ? size : expected;
    nodes.stream()
        .filter(network::isUp)
        .forEach(node -> memories.put(node, new Memory(next, released, quorate)));
    return new QuorumState(quorate, quorate ? Math.min(needed, size) : needed);
  }

  private boolean winsTie(Set<NodeName> nodes) {
    return switch (kind) {
      case TIE_BREAKER ->
          nodes.contains(listed.first()) && nodes.stream().anyMatch(this::isQuorate);
      case DEVICE -> favoured.isEmpty() || !Collections.disjoint(favoured, nodes);
      case PLAIN, TWO_NODE, LAST_MAN_STANDING, LOWERED, IGNORED -> false;
    };
  }

  private Memory memory(NodeName node) {
    boolean waitsForAll = isTwoNode() || kind == Site.Quorum.LAST_MAN_STANDING;
    return memories.getOrDefault(node, new Memory(listed.size(), !waitsForAll, false));
  }

  private boolean isTwoNode() {
    return listed.size() == 2 && (kind == Site.Quorum.TWO_NODE || kind == Site.Quorum.PLAIN);
  }
}
