package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSet;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * Decides when a replica confirms to its peers that it has saved a record. With a quorum of two, a
 * follower needs only its own and the leader's confirmation to commit. Confirmations between
 * followers are thus not urgent, and wait for the next timer tick. The leader gets its confirmation
 * at once. Specified in {@code spec/readiness}.
 */
public record WriteConfirmationMachine(NodeName self)
    implements Machine<
        WriteConfirmationMachine.State, WriteConfirmationMachine.Event, StoreEffect> {

  /** Holds this replica's latest "record saved" message until the next timer tick sends it. */
  public record State(Optional<ReplicaMessage> withheld) {

    public static final State NONE = new State(Optional.empty());
  }

  /** The machine's inputs. Each carries the replica's current store round. */
  public sealed interface Event {}

  /** A record has reached this replica's disk, and the peers must be informed. */
  public record Stored(ReplicaMessage message, Optional<RoundProgress> round) implements Event {}

  /** The timer has ticked, so the replica sends any delayed "record saved" message. */
  public record Ticked(Optional<RoundProgress> round) implements Event {}

  @Override
  public Step<State, StoreEffect> step(State state, Event event) {
    return switch (event) {
      case Stored(ReplicaMessage message, var round) ->
          roundOf(message, round)
              .map(present -> stored(message, present))
              .orElseGet(() -> Step.refuse(state, StoreRefusal.OTHER_VIEW));
      case Ticked(var round) ->
          Step.to(
              State.NONE,
              state
                  .withheld()
                  .flatMap(
                      message -> roundOf(message, round).map(present -> toOthers(message, present)))
                  .stream()
                  .toList());
    };
  }

  /**
   * Reports a saved record to the members. If two copies suffice for a commit, each member needs
   * only its own copy and the leader's. So reports between the other members can wait for the next
   * tick. Spec: {@code ReadinessNode!Stored}.
   */
  private Step<State, StoreEffect> stored(ReplicaMessage message, RoundProgress round) {
    boolean few =
        round.isOpen()
            && round.quorum().needed() == 2
            && round.quorum().counted().containsAll(round.members())
            && !round.leader().equals(self);
    return few
        ? Step.to(
            new State(Optional.of(message)),
            new StoreEffect.Send(ImmutableSet.of(round.leader(), self), message))
        : Step.to(State.NONE, new StoreEffect.Send(round.members(), message));
  }

  private StoreEffect toOthers(ReplicaMessage message, RoundProgress round) {
    return new StoreEffect.Send(
        SortedCollections.without(round.members().tailSet(round.leader(), false), self), message);
  }

  private static Optional<RoundProgress> roundOf(
      ReplicaMessage message, Optional<RoundProgress> round) {
    return round.filter(present -> present.call().mark() == message.getRound());
  }
}
