package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * Where the originator is in a round.
 *
 * <pre>
 * from        event                                            to
 * (none)      FenceRequested                                   Announced
 * (none)      the same, and this node has the best device      Executing its own attempt
 * Announced   own Query, no older round leads its aim          Querying
 * Announced   own Query, an older round leads its aim          Following
 * Following   the leader's success covers it, or it failed     Concluding
 * Following   the leader's success does not cover it           Announced
 * Querying    all replies, or the query's time is over         Executing, or Concluding without any
 *                                                              device
 * Executing   Executed: success of the last step               Concluding
 * Executing   Executed: failure; executor lost; time is over   Executing the next, or Concluding
 * Executing   its own attempt has failed                       Announced
 * any         ViewChanged, unless Executing or Concluding      Announced
 * any         the round's time is over                         Concluding
 * Concluding  own Result                                       (none)
 * </pre>
 */
public sealed interface RoundPhase {

  /** The query is sent, but has not been delivered to this node yet. */
  record Announced() implements RoundPhase {}

  /** The round waits for an older round with the same aim, whose success may serve both. */
  record Following(OperationId leader) implements RoundPhase {}

  /** The originator waits for replies from the peers in {@code awaited}. */
  record Querying(
      ImmutableSortedSet<NodeName> awaited,
      ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers)
      implements RoundPhase {}

  /** A peer is executing {@code attempt}, with the id {@code call}. */
  record Executing(Progress progress, CallId call, Attempt attempt) implements RoundPhase {}

  /** The decision is sent. It takes effect when it is delivered to this node. */
  record Concluding(FencingMessage.Result result) implements RoundPhase {}
}
