package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Jump;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Optional;

/** The inputs of a replica. */
public sealed interface StoreEvent {
  /** The engine has a new view, which ends the current store round. */
  record ViewChanged(View view) implements StoreEvent {}

  /** A store round begins. The shell must not repeat a round, or go back to an older one. */
  record RoundBegun(Round round) implements StoreEvent {}

  /** The other replicas go on without this replica. */
  record LeftOut() implements StoreEvent {}

  record Delivered(NodeName sender, ReplicaMessage message) implements StoreEvent {}

  /** Clients of this node have submitted these commands. */
  record Requested(ImmutableList<StoreCommand> commands) implements StoreEvent {}

  /**
   * A client wants to read or to renew a lease. The replica must first ask its peers for their last
   * log index, so that the client sees all acknowledged writes.
   */
  record Probed(Probe probe) implements StoreEvent {}

  /** Another node was fenced, and its replica has not joined the group again since. */
  record PeerFenced(NodeName node) implements StoreEvent {}

  /** The engine's node list has changed. Later store terms choose their voters from it. */
  record NodesListed(Listing listing) implements StoreEvent {}

  /** Another replica has sent the records that follow this replica's position. */
  record RecordsFetched(ImmutableList<JournalRecord> records) implements StoreEvent {}

  /** Another replica has sent its whole copy. */
  record ImageFetched(StoreCopy copy) implements StoreEvent {}

  /**
   * An administrator begins a new era, by giving consent or by restoring a snapshot.
   *
   * @param jump the inputs for raising the revision above that of all other copies
   * @param contents the store from the snapshot; empty if no snapshot is restored
   */
  record EraBegun(long era, Jump jump, boolean consent, Optional<Store> contents)
      implements StoreEvent {}
}
