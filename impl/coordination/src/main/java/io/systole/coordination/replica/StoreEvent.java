package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;

/** The inputs of a replica. */
public sealed interface StoreEvent {
  record ViewChanged(View view) implements StoreEvent {}

  record Delivered(NodeName sender, ReplicaMessage message) implements StoreEvent {}

  /** Clients of this node want these commands done. */
  record Requested(ImmutableList<StoreCommand> commands) implements StoreEvent {}

  /** The other node of two was fenced since its replica has last joined. */
  record PeerFenced() implements StoreEvent {}
}
