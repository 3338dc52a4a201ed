package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSet;
import io.systole.coordination.store.Applied;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Durable;
import io.systole.kernel.NodeName;
import org.pcollections.TreePMap;

/** The commands of a replica to its shell. */
public sealed interface StoreEffect {
  /** The receivers may include this replica. */
  record Send(ImmutableSet<NodeName> to, ReplicaMessage message) implements StoreEffect {}

  /**
   * Writes to the journal, in the order of these effects.
   *
   * @param record empty if {@code copy} replaces the journal
   * @param copy what the journal amounts to with this record
   * @param afterwards goes to the members of its round only when the record is on the disk: they
   *     count on that. It may be empty
   */
  record Save(JournalRecord record, Copy copy, ReplicaMessage afterwards)
      implements StoreEffect, Durable {
    public boolean isWhole() {
      return record.getKindCase() == JournalRecord.KindCase.KIND_NOT_SET;
    }
  }

  /** Keeps a store in a file before the next {@link Save} replaces it, and reports that. */
  record SetAside(Store store) implements StoreEffect, Durable {}

  /**
   * Every later term of the era has this store. Clients may see it.
   *
   * @param results of this node's commands, by their numbers
   */
  record Commit(long index, Store store, TreePMap<Long, Applied> results) implements StoreEffect {}

  /** No write after this index was acknowledged before the probe began. */
  record Confirm(long probe, long index) implements StoreEffect {}
}
