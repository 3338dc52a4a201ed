package io.systole.protocol.cib;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Set;

/** Decides how many replicas must store a configuration before it is acknowledged. */
public final class WriteQuorum {

  private WriteQuorum() {}

  /**
   * How many replicas must store a change for it to be durable: a quorum, and a majority of the
   * nodes in the view. In two-node mode one node is a quorum. But while both nodes are present,
   * both must store the change, since either node may go on without the other.
   *
   * <p>Spec: {@code CibNode!Needed}.
   */
  public static int needed(View view) {
    return Math.max(view.quorum(), view.nodes().size() / 2 + 1);
  }

  /** Whether {@code replicas} are enough for a durable write. Spec: {@code CibNode!Enough}. */
  static boolean isReached(CibState state, Set<NodeName> replicas) {
    return state
        .keepers()
        .map(keepers -> keepers.areAmong(replicas))
        .orElseGet(() -> state.view().filter(view -> replicas.size() >= needed(view)).isPresent());
  }
}
