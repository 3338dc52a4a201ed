package io.systole.coordination.replica;

import com.google.common.collect.ImmutableMap;
import io.systole.coordination.store.Applied;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Durable;

/** The commands of a replica to its shell. */
public sealed interface StoreEffect {
  record Multicast(ReplicaMessage message) implements StoreEffect {}

  /**
   * Writes to the journal, in the order of these effects.
   *
   * @param copy what the journal amounts to with this record
   * @param afterwards is sent only when the record is on the disk: others count on that
   */
  record Save(JournalRecord record, Copy copy, ReplicaMessage afterwards)
      implements StoreEffect, Durable {}

  /**
   * Every later term has this store. Clients may see it.
   *
   * @param results of this node's commands, by their numbers
   */
  record Commit(Store store, ImmutableMap<Long, Applied> results) implements StoreEffect {}
}
