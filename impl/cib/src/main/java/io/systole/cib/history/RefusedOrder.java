package io.systole.cib.history;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.util.stream.Collectors;

/**
 * A planned start, promotion or migration that the ledger refuses. A correct plan never causes a
 * refusal.
 *
 * @param others the other nodes that cause the refusal
 */
public record RefusedOrder(
    String resource,
    String operation,
    NodeName node,
    Cause cause,
    ImmutableSortedSet<NodeName> others) {

  public enum Cause {
    /** The resource may already run on another node, or a clone on {@code clone-max} nodes. */
    INSTANCES,
    /** The clone might already have as many primaries on other nodes as its limit allows. */
    PROMOTED,
    /** A lost node is not fenced yet, and another DC might have started the resource there. */
    UNFENCED,
    /** The configuration does not let the resource migrate to the planned destination. */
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
