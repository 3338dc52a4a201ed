package io.systole.cib.history;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.util.stream.Collectors;

/**
 * An activation that the plan wants but the ledger refuses. This indicates a defect of the plan.
 *
 * @param others the other nodes that cause the refusal
 */
public record RefusedOrder(
    String resource,
    String operation,
    NodeName node,
    Cause cause,
    ImmutableSortedSet<NodeName> others) {

  /** Why the order is refused. */
  public enum Cause {
    /** The claims of the other nodes use up the instances that the configuration allows. */
    INSTANCES,
    /** The claims of the other nodes use up the allowed promoted instances. */
    PROMOTED,
    /** The other nodes are lost, and may have received orders that this DC does not know. */
    UNFENCED,
    /** The configuration allows no migration to the other node. */
    TARGET
  }

  /** A line for the log. */
  public String sentence() {
    String nodes = others.stream().map(NodeName::value).collect(Collectors.joining(", "));
    String obstacle =
        switch (cause) {
          case INSTANCES -> "it may still be active on " + nodes;
          case PROMOTED -> "it may still be promoted on " + nodes;
          case UNFENCED -> "it may be active on " + nodes + ", which must be fenced first";
          case TARGET -> "the configuration does not let it migrate to " + nodes;
        };
    return ("the ledger refuses " + operation + " of " + resource + " on " + node + ": " + obstacle)
        + (". This is a defect of the plan; see: systole why " + resource);
  }
}
