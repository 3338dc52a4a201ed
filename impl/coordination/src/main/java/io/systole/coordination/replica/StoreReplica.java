package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.pcollections.TreePMap;

/**
 * The state machine that replicates the store. In a store round, the members report where their
 * logs end. If the newest copy surely has all acknowledged writes, each member fetches that copy
 * and agrees to a new store term. The first member then numbers the commands. An entry is committed
 * when a quorum has it on disk. A round with too few members simply begins no term.
 *
 * @param maxBytes the size limit of the store while this node leads
 */
public record StoreReplica(NodeName self, long maxBytes)
    implements Machine<ReplicaState, StoreEvent, StoreEffect> {
  @Override
  public Step<ReplicaState, StoreEffect> step(ReplicaState state, StoreEvent event) {
    return switch (event) {
      case StoreEvent.ViewChanged(View view) -> changeView(state, view);
      case StoreEvent.RoundBegun(Round round) -> beginRound(state, round);
      case StoreEvent.LeftOut() -> Step.to(state.withoutRound());
      case StoreEvent.PeerFenced(NodeName node) ->
          Step.to(state.with(state.view(), Sets.union(state.out(), ImmutableSet.of(node))));
      case StoreEvent.NodesListed(Listing listing) -> Step.to(state.with(listing));
      case StoreEvent.Requested(var commands) ->
          whenOpen(
              state,
              round ->
                  propose(state, round, LogEntry.newBuilder().addAllCommands(commands).build()));
      case StoreEvent.Probed(Probe probe) ->
          whenOpen(state, round -> new LastLogIndexQueries(self).begin(state, round, probe));
      case StoreEvent.RecordsFetched(var records) ->
          andAdvance(CatchUpAndRestoreSteps.records(self, state, records));
      case StoreEvent.ImageFetched(StoreCopy copy) ->
          andAdvance(CatchUpAndRestoreSteps.image(state, copy));
      case StoreEvent.EraBegun begun -> CatchUpAndRestoreSteps.era(self, state, begun);
      case StoreEvent.Delivered(NodeName sender, ReplicaMessage message) ->
          state
              .round()
              .filter(round ->
                  round.call().mark() == message.getRound() && round.members().contains(sender))
              .map(round -> delivered(state, round, sender, message))
              .orElseGet(() -> Step.refuse(state, StoreRefusal.OTHER_VIEW));
    };
  }

  /**
   * Adopts a new view. If a replica has left while all nodes stay up, the network is not split. So
   * that replica's process has surely ended, and the replica needs no fencing.
   */
  private static Step<ReplicaState, StoreEffect> changeView(ReplicaState state, View view) {
    Set<NodeName> before =
        state
            .view()
            .filter(old -> old.nodes().equals(view.nodes()))
            .map(View::members)
            .orElse(ImmutableSortedSet.of());
    Set<NodeName> out = Sets.difference(Sets.union(state.out(), before), view.members());
    return Step.to(state.withoutRound().with(Optional.of(view), out));
  }

  /** Joins a store round, and sends a hello to its members. Spec: {@code Store!BeginView}. */
  private static Step<ReplicaState, StoreEffect> beginRound(ReplicaState state, Round called) {
    if (state
        .view()
        .filter(view -> view.quorate() && view.id().toString().equals(called.getView()))
        .isEmpty()) {
      return Step.refuse(state, StoreRefusal.OTHER_VIEW);
    }
    RoundProgress round = RoundProgress.of(called);
    return Step.to(
        state.withoutRound().with(round),
        new StoreEffect.Send(
            round.members(), round.message().setHello(state.hello(called)).build()));
  }

  private Step<ReplicaState, StoreEffect> delivered(
      ReplicaState state, RoundProgress round, NodeName sender, ReplicaMessage message) {
    return switch (message.getKindCase()) {
      case HELLO -> advance(state.with(round.greeted(sender, message.getHello())));
      case PROMISED -> advance(state.with(round.promisedBy(sender)));
      // Followers forward commands only after the leader has saved the store term. So the leader is
      // already serving when a valid command arrives.
      case FORWARD ->
          state.isServing() && round.leader().equals(self)
              ? propose(state, round, message.getForward())
              : Step.refuse(state, StoreRefusal.OUT_OF_TURN);
      case ENTRY -> accept(state, round, message.getEntry());
      case STORED -> commit(state, round.storedBy(sender, message.getStored()));
      case PROBE ->
          state.isServing()
              ? Step.to(
                  state,
                  send(
                      sender,
                      round
                          .message()
                          .setReply(LastLogIndexQueries.reply(state, message.getProbe()))))
              : Step.refuse(state, StoreRefusal.OUT_OF_TURN);
      case REPLY -> new LastLogIndexQueries(self).replied(state, round, sender, message.getReply());
      case HEARTBEAT, FETCH, SUPPLY, KIND_NOT_SET -> Step.refuse(state, StoreRefusal.OUT_OF_TURN);
    };
  }

  private Step<ReplicaState, StoreEffect> andAdvance(Step<ReplicaState, StoreEffect> first) {
    if (first.refusal().isPresent()) {
      return first;
    }
    Step<ReplicaState, StoreEffect> second = advance(first.state());
    return Step.to(second.state(), Iterables.concat(first.effects(), second.effects()));
  }

  private Step<ReplicaState, StoreEffect> advance(ReplicaState state) {
    if (state.round().filter(RoundProgress::isGreeted).isEmpty()) {
      return Step.to(state);
    }
    RoundProgress round = state.round().orElseThrow();
    return switch (round.phase()) {
      case GREETING -> mayPromise(state, round) ? promise(state, round) : Step.to(state);
      case PROMISED ->
          round.promised().containsAll(round.members()) ? adopt(state, round) : Step.to(state);
      case SERVING -> Step.to(state);
    };
  }

  /**
   * Whether this replica may agree to the new store term yet. A replica that serves alone may need
   * a majority again once it agrees. So that replica agrees last. Otherwise an interrupted round
   * could leave neither that replica nor a majority able to serve. Spec: {@code StoreNode!HasTurn}.
   */
  private boolean mayPromise(ReplicaState state, RoundProgress round) {
    ReportedLogPositions hellos = round.hellos();
    boolean last = hellos.source().equals(self) && hellos.newest().getAlone();
    return hellos.mayLead()
        && LogPositionComparison.areLevel(state.copy().position(), hellos.newest())
        && (!last || round.promised().size() == round.members().size() - 1);
  }

  /** Agrees to the new store term: first on disk, then by message. Spec: {@code Store!Promise}. */
  private Step<ReplicaState, StoreEffect> promise(ReplicaState state, RoundProgress round) {
    Position own = state.copy().position();
    boolean staysAlone =
        own.getAlone() && !own.getDoubtful() && !NextTermVoters.of(round.hellos()).hasMajorities();
    Position position =
        own.toBuilder()
            .setPromised(round.hellos().term())
            .setDoubtful(false)
            .setAlone(round.members().size() == 1 || staysAlone)
            .build();
    StoreCopy copy = new StoreCopy(position, state.copy().store());
    return Step.to(
        state.with(copy, state.carried()).with(round.promising()),
        copy.save(
            Checkpoint.newBuilder(),
            round.message().setPromised(NoFields.getDefaultInstance()).build()));
  }

  /** Saves the agreed store term and its voters, and begins to serve. Spec: {@code Store!Adopt}. */
  private Step<ReplicaState, StoreEffect> adopt(ReplicaState state, RoundProgress round) {
    Position own = state.copy().position();
    NextTermVoters plan = NextTermVoters.of(round.hellos());
    Position.Builder position =
        plan.appliedTo(own).toBuilder().setTerm(own.getPromised()).setMark(round.call().mark());
    return save(
        state,
        round.serving(plan.quorum()),
        JournalRecord.newBuilder()
            .setCheckpoint(Checkpoint.newBuilder().setPosition(position))
            .build());
  }

  private static Step<ReplicaState, StoreEffect> whenOpen(
      ReplicaState state, Function<RoundProgress, Step<ReplicaState, StoreEffect>> step) {
    return state
        .round()
        .filter(RoundProgress::isOpen)
        .map(step)
        .orElseGet(() -> Step.refuse(state, StoreRefusal.OUT_OF_TURN));
  }

  /** Sends commands to the leader, or as leader logs them. Spec: {@code Store!Propose}. */
  private Step<ReplicaState, StoreEffect> propose(
      ReplicaState state, RoundProgress round, LogEntry commands) {
    if (!round.leader().equals(self)) {
      return Step.to(state, send(round.leader(), round.message().setForward(commands)));
    }
    LogEntry entry =
        commands.toBuilder()
            .setIndex(state.copy().position().getIndex() + 1)
            .setMaxBytes(maxBytes)
            .build();
    StoreEffect send =
        new StoreEffect.Send(
            round.members().tailSet(self, false), round.message().setEntry(entry).build());
    Step<ReplicaState, StoreEffect> own = accept(state, round, entry);
    return Step.to(own.state(), Iterables.concat(ImmutableList.of(send), own.effects()));
  }

  /** Applies and saves the next log entry. Spec: {@code Store!Accept}. */
  private Step<ReplicaState, StoreEffect> accept(
      ReplicaState state, RoundProgress round, LogEntry entry) {
    return state.isServing() && entry.getIndex() == state.copy().position().getIndex() + 1
        ? save(state, round, JournalRecord.newBuilder().setEntry(entry).build())
        : Step.refuse(state, StoreRefusal.OUT_OF_TURN);
  }

  private Step<ReplicaState, StoreEffect> save(
      ReplicaState state, RoundProgress round, JournalRecord record) {
    ReplicaState next = CatchUpAndRestoreSteps.applied(self, state, record);
    StoreCopy copy = next.copy();
    long index = copy.position().getIndex();
    StoreEffect.Commit commit = new StoreEffect.Commit(index, copy.store(), next.carried());
    return Step.to(
        next.with(copy, TreePMap.empty())
            .with(round.awaiting(round.uncommitted().plus(index, commit))),
        new StoreEffect.Save(record, copy, round.message().setStored(index).build()));
  }

  /** Commits the log entries that a quorum has on disk. Spec: {@code Store!Acknowledge}. */
  private Step<ReplicaState, StoreEffect> commit(ReplicaState state, RoundProgress round) {
    if (!round.isOpen()) {
      return Step.to(state.with(round));
    }
    long index = round.quorum().reached(round.stored());
    return Step.to(
        state.with(round.awaiting(round.uncommitted().tailMap(index, false))),
        round.uncommitted().headMap(index, true).values());
  }

  private static StoreEffect send(NodeName to, ReplicaMessage.Builder message) {
    return new StoreEffect.Send(ImmutableSet.of(to), message.build());
  }
}
