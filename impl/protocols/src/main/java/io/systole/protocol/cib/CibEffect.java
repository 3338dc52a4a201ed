package io.systole.protocol.cib;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.cib.edit.EditResult;
import io.systole.cib.lineage.StoredCib;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;

/** The commands of a replica to its shell. */
public sealed interface CibEffect {

  /** Send to all members of the group. */
  record Multicast(CibMessage message) implements CibEffect, SendingEffect {}

  /**
   * Write the CIB to stable storage, and answer with {@link CibEvent.Stored} or {@link
   * CibEvent.StoringFailed}. Only one write runs at a time.
   *
   * <p>The shell must not wait for the write, so this effect does not implement {@code
   * DurableEffect}. The replica itself delays the effects that depend on the write. Many changes
   * can thus share one write.
   */
  record Store(StoredCib stored) implements CibEffect {}

  /**
   * Back up this node's configuration, because the replicas have adopted another node's instead.
   * The shell must not complete a later {@link Store} before this backup is saved.
   */
  record SetAside(Cib cib) implements CibEffect {}

  /** Storing failed; report {@link CibEvent.StoringRetried} after a while. */
  record RetryStoring() implements CibEffect {}

  /** The change is applied on all replicas. A change of the configuration is also durable. */
  record TellChanged(long request, CibVersion version) implements CibEffect {}

  /**
   * A client's change was refused and will never be applied.
   *
   * @param cause the reason as a code; {@code why} has the details for {@link
   *     CibRefusal#EDIT_REFUSED}
   */
  record TellRefused(long request, CibRefusal cause, EditResult.Refused why) implements CibEffect {

    static TellRefused because(long request, CibRefusal cause) {
      return new TellRefused(
          request,
          cause,
          new EditResult.Refused(EditRefusalReason.OUTDATED, cause.reason(), cause.remedy()));
    }

    public String reason() {
      return why.reason();
    }
  }

  /** A client's change might or might not take effect, for example after a view change. */
  record TellUnknown(long request) implements CibEffect {}

  /** All members have the same CIB. If a quorum is present, a quorum has stored the CIB. */
  record TellSynchronised(Epoch epoch, CibVersion version) implements CibEffect {}

  /** The round has failed, so the replicas have not agreed on one CIB. */
  record TellNotSynchronised(Epoch epoch, CibRefusal reason) implements CibEffect {}

  /**
   * This replica has already seen the round's epoch or a greater one, and takes no part. The other
   * replicas may be waiting for this one, so the controller must ask for a new round.
   */
  record TellRoundRefused(Epoch epoch) implements CibEffect {}

  /**
   * This node and {@code other} have different configurations with the same version number. This
   * replica accepts no changes until the next round.
   */
  record ReportDivergence(NodeName other, CibVersion version) implements CibEffect {}
}
