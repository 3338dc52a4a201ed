package io.systole.daemons.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.values.Values;
import io.systole.node.snapshots.Snapshot;

/** Builds the summary of a snapshot from its CIB. */
final class SnapshotSummaries {

  private SnapshotSummaries() {}

  /** The extra data in the summary of a snapshot, if the snapshot is the input of a plan. */
  record Planned(
      String graph,
      ImmutableList<Snapshot.Decision> decisions,
      ImmutableList<Snapshot.FailureAge> ages) {

    static final Planned NOTHING = new Planned("", ImmutableList.of(), ImmutableList.of());
  }

  static Snapshot.Summary of(Cib cib, long nowSeconds, String dc, Planned planned) {
    return new Snapshot.Summary(
        nowSeconds,
        cib.version().toString(),
        dc,
        Values.isTrue(cib.root().attribute("have-quorum", "")),
        NodeState.in(cib.status()).stream()
            .filter(NodeState::isMember)
            .map(NodeState::uname)
            .collect(toImmutableList()),
        planned.graph(),
        planned.decisions(),
        0,
        planned.ages());
  }
}
