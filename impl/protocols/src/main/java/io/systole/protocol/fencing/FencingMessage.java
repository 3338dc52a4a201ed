package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Optional;

/** The messages between fencers. Each goes to all members of the process group {@code fencing}. */
public sealed interface FencingMessage {

  /**
   * Announces a fencing, and asks the peers which devices they can use for it.
   *
   * @param operation the sender's record of the fencing, which is still pending
   * @param expected the peers that should reply
   * @param epoch the DC's epoch, if the client is a DC
   */
  record Query(
      FencingRecord operation, ImmutableSortedSet<NodeName> expected, Optional<Epoch> epoch)
      implements FencingMessage {

    public Query {
      if (!operation.isPending()) {
        throw new IllegalArgumentException("a query is about a pending operation");
      }
    }
  }

  /** The devices with which the sender can run the operation; the list may be empty. */
  record QueryReply(OperationId operation, ImmutableList<Offer> offers) implements FencingMessage {}

  /**
   * Asks the peer {@code executor} to use a device.
   *
   * @param aim the target and the device's action, which for a reboot may be off or on
   */
  record Execute(CallId call, NodeName executor, String device, Aim aim, Optional<Epoch> epoch)
      implements FencingMessage {}

  /**
   * Reports whether the device that an {@code Execute} message asked for has succeeded.
   *
   * @param covered the other operations that a success completes too: those with the same target
   *     and action that were pending when the agent ended
   */
  record Executed(
      CallId call, AgentOutcome outcome, String reason, ImmutableSortedSet<OperationId> covered)
      implements FencingMessage {}

  /**
   * The originator's decision, which ends an operation.
   *
   * @param covered the other operations against the target that succeed together with this
   *     operation
   * @param byHand whether an administrator has confirmed that the target is off
   */
  record Result(FencingRecord record, ImmutableSortedSet<OperationId> covered, boolean byHand)
      implements FencingMessage {

    public Result(FencingRecord record, ImmutableSortedSet<OperationId> covered) {
      this(record, covered, false);
    }

    public Result {
      if (!record.isDecided()) {
        throw new IllegalArgumentException("a result is the originator's decision");
      }
    }
  }

  /**
   * The sender's fencing history, sent at the beginning of each view.
   *
   * @param incarnation identifies the sender's process. Pending operations of the sender's earlier
   *     processes count as lost.
   * @param epoch the greatest epoch that the sender has seen, for fencers that have just started
   */
  record History(long incarnation, Optional<Epoch> epoch, ImmutableList<FencingRecord> records)
      implements FencingMessage {}
}
