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

  /** The connection to the engine is lost. */
  record Disconnected() implements CibEvent {}

  /** A message arrived in agreed order. */
  record Delivered(NodeName sender, CibMessage message) implements CibEvent {}

  /**
   * This node's controller is the DC, and requests a round in which all replicas adopt one CIB.
   *
   * @param source the preferred node; its CIB is adopted if it is among the best
   * @param replicas the view in which the DC chose {@code source}; in another view the request
   *     fails
   * @param quorate whether the DC acts for the whole cluster; if false, no new term begins
   * @param keepers the replicas that count toward the new term's quorum; empty means all replicas
   */
  record SynchroniseOrdered(
      Epoch epoch,
      NodeName source,
      ViewId replicas,
      boolean quorate,
      @OmittedIfEmpty Optional<Keepers> keepers)
      implements CibEvent {

    /** Requests a round in which all replicas of the view count toward the new term's quorum. */
    public SynchroniseOrdered(Epoch epoch, NodeName source, ViewId replicas, boolean quorate) {
      this(epoch, source, replicas, quorate, Optional.empty());
    }
  }

  /**
   * A client of this node requests a change.
   *
   * @param request identifies the request in the answer; never reused in the life of a process
   */
  record ChangeProposed(long request, CibChange change) implements CibEvent {}

  /** The CIB of {@link CibEffect.Store} is on stable storage. */
  record Stored(StoredCib stored) implements CibEvent {}

  /** The write of {@link CibEffect.Store} failed. The previous CIB is still stored. */
  record StoringFailed(String reason) implements CibEvent {}

  /** The write for {@link CibEffect.Store} is overdue. The write continues and might succeed. */
  record StoringOverdue() implements CibEvent {}

  /** The delay that {@link CibEffect.RetryStoring} requested has passed. */
  record StoringRetried() implements CibEvent {}
}
