package io.systole.protocol.cib;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Set;

/** How many copies a configuration needs. */
public final class WriteQuorum {

  private WriteQuorum() {}

  /**
   * How many replicas have to hold what is to outlast the others: a quorum, and a majority of the
   * nodes that are here. In two-node mode one node is a quorum; as long as both are here, what one
   * of them holds alone would be lost with it, since the other may go on without it.
   *
   * <p>Spec: {@code CibNode!Needed}.
   */
  public static int needed(View view) {
    return Math.max(view.quorum(), view.nodes().size() / 2 + 1);
  }

  /** Whether {@code replicas} are enough in the present round. Spec: {@code CibNode!Enough}. */
  static boolean isReached(CibState state, Set<NodeName> replicas) {
    return state
        .keepers()
        .map(keepers -> keepers.areAmong(replicas))
        .orElseGet(() -> state.view().filter(view -> replicas.size() >= needed(view)).isPresent());
  }
}
