package io.systole.admin.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.node.snapshots.Snapshot;
import io.systole.node.snapshots.SnapshotKind;
import io.systole.node.snapshots.SnapshotName;
import java.time.Instant;

/** A snapshot that a node keeps, with its name and summary but without its content. */
public record SnapshotEntry(String node, SnapshotName name, Snapshot.Summary summary) {

  public Instant time() {
    return name.time();
  }

  public boolean isPlan() {
    return name.series() != SnapshotKind.STATE;
  }

  public Source source() {
    ImmutableList<String> steps =
        summary.decisions().stream().map(Snapshot.Decision::text).collect(toImmutableList());
    return new Source(
        isPlan() ? Source.Kind.PLAN : Source.Kind.STATE,
        name.label(),
        node,
        summary.dc(),
        time(),
        summary.version(),
        steps,
        summary.omitted());
  }
}
