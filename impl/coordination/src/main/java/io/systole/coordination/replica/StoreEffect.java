package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSet;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.DurableEffect;
import io.systole.kernel.NodeName;
import org.pcollections.TreePMap;

/** The commands of a replica to its shell. */
public sealed interface StoreEffect {
  /** Sends a message. The receivers may include this replica. */
  record Send(ImmutableSet<NodeName> to, ReplicaMessage message) implements StoreEffect {}

  /**
   * Writes to the journal. The writes must happen in the order of the effects.
   *
   * @param record the record to append; empty if {@code copy} replaces the whole journal
   * @param copy the replica's state after this record
   * @param afterwards a message that confirms this write to the store round's members, or an empty
   *     one. Send it only when the record is on the disk, because the members rely on that
   */
  record Save(JournalRecord record, StoreCopy copy, ReplicaMessage afterwards)
      implements StoreEffect, DurableEffect {
    public boolean isWhole() {
      return record.getKindCase() == JournalRecord.KindCase.KIND_NOT_SET;
    }
  }

  /** Backs up a store to a file before the next {@link Save} replaces it. */
  record SetAside(Store store) implements StoreEffect, DurableEffect {}

  /**
   * The log is committed up to {@code index}. The committed writes survive every later store term
   * of this era, so clients may now read them.
   *
   * @param results the replies to this node's clients, by the number of each client's command
   */
  record Commit(long index, Store store, TreePMap<Long, StoreCommandResult> results)
      implements StoreEffect {}

  /**
   * Answers a {@code Probed} event. The log up to {@code index} contains every write that was
   * acknowledged before that event.
   */
  record Confirm(long probe, long index) implements StoreEffect {}
}
