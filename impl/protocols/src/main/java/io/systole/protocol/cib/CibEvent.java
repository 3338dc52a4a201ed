package io.systole.protocol.cib;

import io.systole.cib.edit.CibChange;
import io.systole.cib.lineage.StoredCib;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.Optional;

/** The inputs of a replica. */
public sealed interface CibEvent {

  /** The engine reports a new view. Any round in progress has ended. */
  record ViewChanged(View view) implements CibEvent {}

  /** The engine is gone. */
  record Disconnected() implements CibEvent {}

  /** A message arrived in agreed order. */
  record Delivered(NodeName sender, CibMessage message) implements CibEvent {}

  /**
   * The controller, whose node is the coordinator, wants all replicas to have one CIB.
   *
   * @param source whose CIB is taken if none is better
   * @param replicas the view for which the source was chosen; in another one the order is refused
   * @param quorate whether the coordinator acts for the whole cluster; else the term stays
   * @param keepers the replicas that count in the term; if empty, any quorum of the view does
   */
  record SynchroniseOrdered(
      Epoch epoch,
      NodeName source,
      ViewId replicas,
      boolean quorate,
      @OmittedIfEmpty Optional<Keepers> keepers)
      implements CibEvent {

    /** An order that names no keepers. */
    public SynchroniseOrdered(Epoch epoch, NodeName source, ViewId replicas, boolean quorate) {
      this(epoch, source, replicas, quorate, Optional.empty());
    }
  }

  /**
   * A client of this node wants a change.
   *
   * @param request names it in the answer; never used twice in the life of a process
   */
  record ChangeProposed(long request, CibChange change) implements CibEvent {}

  /** The CIB of {@link CibEffect.Store} is on stable storage. */
  record Stored(StoredCib stored) implements CibEvent {}

  /** The write of {@link CibEffect.Store} failed. The previous CIB is still stored. */
  record StoringFailed(String reason) implements CibEvent {}

  /**
   * The write that {@link CibEffect.Store} requested takes too long. It goes on, and may still end.
   */
  record StoringOverdue() implements CibEvent {}

  /** The time that {@link CibEffect.RetryStoring} asked for is over. */
  record StoringRetried() implements CibEvent {}
}
