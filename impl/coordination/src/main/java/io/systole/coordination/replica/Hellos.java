package io.systole.coordination.replica;

import com.google.common.collect.Maps;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import org.pcollections.TreePMap;

/** The positions of some replicas, and the conclusions that each of them draws alike. */
public record Hellos(TreePMap<NodeName, Hello> byNode) {
  public static final Hellos NONE = new Hellos(TreePMap.empty());

  private static final Comparator<Hello> BETTER =
      Comparator.comparing(Hello::getPosition, Positions.ORDER)
          .thenComparing(hello -> hello.getPosition().getAlone());

  public Hellos plus(NodeName node, Hello hello) {
    return new Hellos(byNode.plus(node, hello));
  }

  /** The first replica with the newest copy. Spec: {@code StoreNode!Source}. */
  public NodeName source() {
    return Collections.max(byNode.entrySet(), Map.Entry.comparingByValue(BETTER)).getKey();
  }

  public Position newest() {
    return Collections.max(byNode.values(), BETTER).getPosition();
  }

  /**
   * Whether the newest copy has all that its era has acknowledged. Spec: {@code StoreNode!MayLead}.
   *
   * @param nodes how many the cluster has
   * @param peerOut whether the other replica of two has lost its memory
   */
  public boolean mayLead(int nodes, boolean peerOut) {
    if (byNode.isEmpty()) {
      return false;
    }
    if (byNode.size() >= nodes && areBlank()) {
      return true;
    }
    Map<NodeName, Hello> intact =
        Maps.filterValues(byNode, hello -> Positions.isIntact(hello.getPosition()));
    // A node that went on alone is the holder, even if it has been renamed.
    String holder = newest().getAlone() ? source().value() : newest().getHolder();
    boolean peerStood = nodes == 2 && (peerOut || byNode.size() == 2);
    return (holder.isEmpty() || intact.containsKey(new NodeName(holder)))
        && (2 * intact.size() > nodes
            || intact.values().stream()
                .anyMatch(one -> one.getPosition().getAlone() || (peerStood && one.getInStep())));
  }

  /** Whether no replica knows of a term, or has lost one. */
  public boolean areBlank() {
    return byNode.values().stream()
        .map(Hello::getPosition)
        .allMatch(at -> at.getTerm() == 0 && at.getEra() == 0 && !at.getDoubtful());
  }

  /** Spec: {@code StoreNode!Term}. */
  long term() {
    return 1
        + byNode.values().stream()
            .map(Hello::getPosition)
            .mapToLong(at -> Math.max(at.getPromised(), at.getTerm()))
            .max()
            .orElseThrow();
  }
}
