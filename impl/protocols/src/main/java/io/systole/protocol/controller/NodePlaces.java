package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.ActionLimits;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import io.systole.protocol.operations.ActionLimits.Places;

/**
 * How many operations each node runs at once: its {@code PCMK_node_action_limit}, or else {@code
 * node-action-limit}, or else two per processor. A member reports its own part with its history.
 */
public final class NodePlaces {
  /** Agents wait for others more than they compute. */
  public static final int PER_PROCESSOR = 2;

  /** The processors of a remote node are not known. */
  public static final int OF_REMOTE_NODE = 8;

  static final ActionLimits NO_PLAN =
      new ActionLimits(
          ImmutableSortedSet.of(), false, ImmutableSortedMap.of(), new Places(OF_REMOTE_NODE, false), 0, -1);

  /** The places of a node whose processors are not known. */
static final Places UNREPORTED = of(0, 2);

private static final String OWN_LIMIT = "action-limit";
  private static final String DEFAULT_LIMIT = "default-action-limit";

  private NodePlaces() {}

  /** The places of a node with this {@code PCMK_node_action_limit}; 0 if it has none. */
  public static Places of(int ownLimit, int processors) {
    return ownLimit > 0 ? new Places(ownLimit, true) : new Places(PER_PROCESSOR * processors, false);
  }

  /** Adds a node's places to its {@code <lrm_resources>}. */
  static Element writtenTo(Element history, Places places) {
    return history.with(places.withProbes() ? OWN_LIMIT : DEFAULT_LIMIT, Integer.toString(places.count()));
  }

  /** A member of an earlier release reports nothing. */
  static ImmutableSortedMap<NodeName, Places> reported(Cib cib, Set<NodeName> members) {
    ImmutableSortedMap.Builder<NodeName, Places> all = ImmutableSortedMap.naturalOrder();
    for (NodeName node : members) {
      Optional<Element> history = cib.nodeState(node).flatMap(s -> s.at("lrm", "lrm_resources"));
      read(history, OWN_LIMIT, true).or(() -> read(history, DEFAULT_LIMIT, false)).ifPresent(places -> all.put(node, places));
    }
    return all.buildOrThrow();
  }

  private static Optional<Places> read(Optional<Element> history, String name, boolean own) {
    return history
        .map(element -> Values.integer(element.attribute(name, ""), 0))
        .filter(count -> count > 0)
        .map(count -> new Places(count, own));
  }

  /** The limits of a new plan. A limit that an administrator has set covers probes, too. */
  static ActionLimits limits(DcState dc, OptionValues options, TransitionGraph plan) {
    int set = options.integer(ClusterOption.NODE_ACTION_LIMIT);
    ImmutableSortedMap<NodeName, Places> reported =
        ImmutableSortedMap.copyOf(Maps.toMap(dc.members(), node -> dc.links().places().getOrDefault(node, UNREPORTED)));
    return new ActionLimits(
        dc.members(),
        false,
        set > 0 ? ImmutableSortedMap.copyOf(Maps.filterValues(reported, Places::withProbes)) : reported,
        set > 0 ? new Places(set, true) : NO_PLAN.otherPlaces(),
        plan.batchLimit(),
        plan.migrationLimit());
  }
}
