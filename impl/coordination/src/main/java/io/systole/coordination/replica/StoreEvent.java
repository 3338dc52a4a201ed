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
  /** The engine has a new view. That ends the round. */
  record ViewChanged(View view) implements StoreEvent {}

  /** A round with this replica begins. No round may begin twice, or after a later round. */
  record RoundBegun(Round round) implements StoreEvent {}

  /** The other replicas go on without this replica. */
  record LeftOut() implements StoreEvent {}

  record Delivered(NodeName sender, ReplicaMessage message) implements StoreEvent {}

  /** Clients of this node have submitted these commands. */
  record Requested(ImmutableList<StoreCommand> commands) implements StoreEvent {}

  /** This node's reads or lease renewals need a read probe. A repeated probe asks all members. */
  record Probed(Probe probe) implements StoreEvent {}

  /** Another node was fenced, and its replica has not joined the group again since. */
  record PeerFenced(NodeName node) implements StoreEvent {}

  /** The engine's list of nodes has changed. Later terms adapt the voters to the list. */
  record NodesListed(Listing listing) implements StoreEvent {}

  /** Another replica has sent the records that follow this replica's position. */
  record RecordsFetched(ImmutableList<JournalRecord> records) implements StoreEvent {}

  /** Another replica has sent its whole copy. */
  record ImageFetched(StoreCopy copy) implements StoreEvent {}

  /**
   * An administrator begins a new era, by accepting this copy or restoring a snapshot.
   *
   * @param consent whether the administrator lets a stopped store go on although it may lack writes
   * @param contents the store from the snapshot; empty if this copy's contents stay
   */
  record EraBegun(long era, Jump jump, boolean consent, Optional<Store> contents)
      implements StoreEvent {}
}
