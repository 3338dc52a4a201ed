package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * The phase of a fencing round, as the originator sees it. The originator is the fencer whose
 * client has requested the fencing. The <i>leader</i> is an older pending operation with the same
 * target and action.
 *
 * <pre>
 * from        event                                                       to
 * (none)      a client requests a fencing                                 Announced
 * (none)      a client requests a fencing that allows an OwnAttempt       Executing
 * Announced   this node's Query is delivered, and there is no leader      Querying
 * Announced   this node's Query is delivered, and there is a leader       Following
 * Following   the leader fails, or its success counts for this request    Concluding
 * Following   the leader succeeds, but too early for this request         Announced
 * Querying    the query has ended, and a device was offered               Executing
 * Querying    the query has ended, and no device was offered              Concluding
 * Executing   the last device of a level succeeds                         Concluding
 * Executing   a device fails or times out, or its peer is lost            Executing (next device)
 * Executing   as in the row above, but no device is left                  Concluding
 * Executing   the OwnAttempt fails                                        Announced
 * any         the view changes, except in Executing and Concluding        Announced
 * any         the timeout of the whole fencing expires                    Concluding
 * Concluding  this node's Result is delivered                             (none)
 * </pre>
 */
public sealed interface RoundPhase {

  /**
   * The originator has sent its query for devices to all fencers, and waits for its own copy. All
   * fencers receive queries in the same order, so an earlier duplicate request is known by then.
   */
  record Announced() implements RoundPhase {}

  /** Waiting for {@code leader}, an older operation with the same target and action. */
  record Following(OperationId leader) implements RoundPhase {}

  /** The originator waits for the peers in {@code awaited} to reply with their devices. */
  record Querying(
      ImmutableSortedSet<NodeName> awaited,
      ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers)
      implements RoundPhase {}

  /** A peer is running a device's agent, and the originator waits for the result. */
  record Executing(Progress progress, CallId call, Attempt attempt) implements RoundPhase {}

  /** The originator has sent the result to all fencers, and waits to receive its own message. */
  record Concluding(FencingMessage.Result result) implements RoundPhase {}
}
