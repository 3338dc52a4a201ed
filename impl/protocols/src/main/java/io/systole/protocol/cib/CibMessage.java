package io.systole.protocol.cib;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.cib.lineage.Lineage;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.ViewId;
import io.systole.xml.Digest;
import java.util.Optional;

/** The messages between replicas, which are delivered in agreed order. */
public sealed interface CibMessage {

  /** The epoch in which the message was sent. No epoch is used in more than one view. */
  Epoch epoch();

  /**
   * Opens a round in which all replicas adopt the same CIB.
   *
   * @param view the view in which the DC requested the round; other views ignore the message
   * @param source the preferred node; its CIB is adopted if it is among the best
   * @param quorate whether the DC acts for the whole cluster; if false, no new term begins
   * @param keepers the replicas that count toward the new term's quorum; empty means all replicas
   */
  record SnapshotWanted(
      Epoch epoch,
      ViewId view,
      NodeName source,
      boolean quorate,
      @OmittedIfEmpty Optional<Keepers> keepers)
      implements CibMessage {

    /** Opens a round in which all replicas of the view count toward the new term's quorum. */
    public SnapshotWanted(Epoch epoch, ViewId view, NodeName source, boolean quorate) {
      this(epoch, view, source, quorate, Optional.empty());
    }
  }

  /**
   * The summary of the sender's CIB. The sender accepts no changes until the round has ended.
   *
   * @param promised whether the sender has the epoch on stable storage, and so will never take part
   *     in an older epoch. Only senders that have promised count for the quorum.
   * @param lineage the change history of the sender's configuration; empty from an older release
   */
  record Summary(
      Epoch epoch, boolean promised, CibSummary summary, @OmittedIfEmpty Optional<Lineage> lineage)
      implements CibMessage {}

  /** The replica with the best CIB sends that CIB. All replicas adopt it, and the round ends. */
  record Snapshot(Epoch epoch, Cib cib) implements CibMessage {}

  /**
   * A change that all synchronised replicas apply in agreed order.
   *
   * @param request the number that the proposing node gave the change
   */
  record Propose(Epoch epoch, long request, CibChange change) implements CibMessage {}

  /**
   * The sender has stored this version of the configuration during the term {@code epoch}.
   *
   * @param version the stored version, with num_updates 0; it includes all earlier changes
   * @param digest the digest of the stored configuration
   */
  record Persisted(Epoch epoch, CibVersion version, Digest digest) implements CibMessage {}
}
