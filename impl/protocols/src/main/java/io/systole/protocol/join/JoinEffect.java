package io.systole.protocol.join;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.ViewId;

/** The commands of the join sequence to its shell. */
public sealed interface JoinEffect {

  /** Send to all controllers, including this node. */
  record Say(JoinMessage message) implements JoinEffect, SendingEffect {}

  /** Announce a new epoch to all daemons that accept the DC's requests. */
  record OpenEpoch(Epoch epoch) implements JoinEffect, SendingEffect {}

  /**
   * Have all replicas adopt the CIB of {@code source}; {@link JoinEvent.Synchronised} or {@link
   * JoinEvent.SynchroniseFailed} follows.
   *
   * @param replicas the view of the replicas in which the source was chosen
   */
  record Synchronise(Epoch epoch, NodeName source, ViewId replicas) implements JoinEffect {}

  /** Write this node's history into the CIB; {@link JoinEvent.HistoryWritten} follows. */
  record WriteHistory(Epoch epoch) implements JoinEffect {}

  /** The round is complete: this node, the DC, may manage the {@code confirmed} nodes. */
  record CompleteJoin(Epoch epoch, ImmutableSortedSet<NodeName> confirmed) implements JoinEffect {}

  /** Call a new election, because an epoch greater than this DC's exists. */
  record CallElection() implements JoinEffect {}

  record StartTimer(JoinTimer timer) implements JoinEffect {}

  record CancelTimer(JoinTimer timer) implements JoinEffect {}
}
