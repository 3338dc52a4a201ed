package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSet;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * Decides when, and to which members, a replica confirms that it has stored a record. If a quorum
 * is two replicas, a follower usually needs only its own confirmation and the leader's to commit.
 * So a follower confirms to the leader at once, but to the other followers only at the next tick.
 * Specified in {@code spec/readiness}.
 */
public record WriteConfirmationMachine(NodeName self)
    implements Machine<
        WriteConfirmationMachine.State, WriteConfirmationMachine.Event, StoreEffect> {

  /** Holds the latest confirmation that the other followers are to get at the next tick. */
  public record State(Optional<ReplicaMessage> withheld) {

    public static final State NONE = new State(Optional.empty());
  }

  /** The machine's inputs. Each carries the replica's current store round. */
  public sealed interface Event {}

  /** A record is on this replica's disk. {@code message} is the confirmation to send for it. */
  public record Stored(ReplicaMessage message, Optional<RoundProgress> round) implements Event {}

  /** The interval of the heartbeats has passed. */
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

  /** Confirms a record; other followers may get it later. Spec: {@code ReadinessNode!Stored}. */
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
