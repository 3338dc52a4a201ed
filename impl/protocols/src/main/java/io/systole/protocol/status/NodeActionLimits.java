package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.operations.OrderAdmissionLimits.Places;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;

/**
 * Finds how many operations a node runs at once. The limit comes from {@code
 * PCMK_node_action_limit}, or else from {@code node-action-limit}. The default is two per
 * processor. Each member reports its limit in its history.
 */
public final class NodeActionLimits {
  public static final String VARIABLE = "PCMK_node_action_limit";

  /** The default operation limit per processor. Agents wait more than they compute. */
  public static final int PER_PROCESSOR = 2;

  /** The default operation limit of a remote node, whose number of processors is unknown. */
  public static final int OF_REMOTE_NODE = 8;

  static final OrderAdmissionLimits NO_PLAN =
      new OrderAdmissionLimits(
          ImmutableSortedSet.of(),
          false,
          ImmutableSortedMap.of(),
          new Places(OF_REMOTE_NODE, false),
          0,
          -1);

  /** The operation limit of a node that has not reported a limit. */
  public static final Places UNREPORTED = of(0, 2);

  private static final String OWN_LIMIT = "action-limit";
  private static final String DEFAULT_LIMIT = "default-action-limit";

  private NodeActionLimits() {}

  /** A node's operation limit. {@code ownLimit} is its {@code PCMK_node_action_limit}, or 0. */
  public static Places of(int ownLimit, int processors) {
    return ownLimit > 0
        ? new Places(ownLimit, true)
        : new Places(PER_PROCESSOR * processors, false);
  }

  static Element writtenTo(Element history, Places places) {
    return history.with(
        places.withProbes() ? OWN_LIMIT : DEFAULT_LIMIT, Integer.toString(places.count()));
  }

  /** The operation limits that the members have reported. Earlier releases report none. */
  static ImmutableSortedMap<NodeName, Places> reported(Cib cib, Set<NodeName> members) {
    ImmutableSortedMap.Builder<NodeName, Places> all = ImmutableSortedMap.naturalOrder();
    for (NodeName node : members) {
      cib.nodeState(node)
          .flatMap(state -> state.at("lrm", "lrm_resources"))
          .flatMap(NodeActionLimits::reportedIn)
          .ifPresent(places -> all.put(node, places));
    }
    return all.buildOrThrow();
  }

  /** The operation limit that a member has written to its {@code <lrm_resources>}. */
  public static Optional<Places> reportedIn(Element history) {
    return read(history, OWN_LIMIT, true).or(() -> read(history, DEFAULT_LIMIT, false));
  }

  private static Optional<Places> read(Element history, String name, boolean own) {
    return Optional.of(Values.integer(history.attribute(name, ""), 0))
        .filter(count -> count > 0)
        .map(count -> new Places(count, own));
  }

  /** A node's operation limit: its own setting, else the cluster option, else the default. */
  public static Places ofMember(Optional<Places> reported, int nodeActionLimit) {
    Places own = reported.orElse(UNREPORTED);
    return nodeActionLimit > 0 && !own.withProbes() ? new Places(nodeActionLimit, true) : own;
  }

  public static Places ofRemoteNode(int nodeActionLimit) {
    return ofMember(Optional.of(NO_PLAN.otherPlaces()), nodeActionLimit);
  }

  static OrderAdmissionLimits limits(
      StatusState status, TransitionGraph graph, ImmutableSortedSet<NodeName> members) {
    int set = status.options().integer(ClusterOption.NODE_ACTION_LIMIT);
    ImmutableSortedMap<NodeName, Places> reported = status.capacity().reported();
    return new OrderAdmissionLimits(
        members,
        false,
        ImmutableSortedMap.copyOf(
            Maps.toMap(members, node -> ofMember(Optional.ofNullable(reported.get(node)), set))),
        ofRemoteNode(set),
        graph.batchLimit(),
        graph.migrationLimit());
  }
}
