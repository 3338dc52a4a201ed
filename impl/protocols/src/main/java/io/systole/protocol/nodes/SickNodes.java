package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * Records why a node is in the view but takes no orders. Node attributes can't carry this fault,
 * because the CIB has them only for members. So the DC writes the fault into the node's status,
 * where it stays until the node joins. Spec: {@code FaultsObserved}.
 */
final class SickNodes {
  private SickNodes() {}

  static void observed(Draft<NodesState, NodesEffect> draft, NodesEvent.FaultsObserved seen) {
    NodesState state = draft.state();
    if (state.dcRound().filter(round -> !round.held()).isEmpty()) {
      return;
    }
    ImmutableSortedMap.Builder<NodeName, String> changed = ImmutableSortedMap.naturalOrder();
    seen.recorded()
        .forEach((node, recorded) -> {
          String fault = fault(state, seen, node, recorded);
          if (!fault.equals(recorded)) {
            changed.put(node, fault);
          }
        });
    ImmutableSortedMap<NodeName, String> faults = changed.buildOrThrow();
    if (!faults.isEmpty()) {
      draft.emit(new NodesEffect.RecordFaults(faults));
    }
  }

  /** Returns why a node takes no orders. Prefers the node's own report, which is more exact. */
  private static String fault(
      NodesState state, NodesEvent.FaultsObserved seen, NodeName node, String recorded) {
    if (state.dcRound().orElseThrow().members().contains(node)) {
      return "";
    }
    Optional<String> own = Optional.ofNullable(seen.reported().get(node));
    if (own.isPresent() || !recorded.isEmpty() || state.tracker().isFenced(node)) {
      return own.orElse(recorded);
    }
    if (seen.members().contains(node)) {
      return state.bars(node) ? JoinAdmission.REASON : "its controller did not complete the join";
    }
    return state.tracker().isMissing(node) ? "its controller is missing" : "";
  }
}
