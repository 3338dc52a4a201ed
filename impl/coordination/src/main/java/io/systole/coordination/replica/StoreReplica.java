package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import io.systole.coordination.store.Applied;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import java.util.Comparator;
import java.util.Optional;

/**
 * Keeps the store the same on all nodes. Each view with a quorum is one term: all members report
 * their position, promise the term, and take the newest copy. Then the first member numbers the
 * commands. An entry counts when a quorum has it on its disks.
 *
 * @param nodes how many the cluster has
 * @param maxBytes the limit of the store while this node leads
 */
public record StoreReplica(NodeName self, int nodes, long maxBytes)
    implements Machine<ReplicaState, StoreEvent, StoreEffect> {
  @Override
  public Step<ReplicaState, StoreEffect> step(ReplicaState state, StoreEvent event) {
    return switch (event) {
      case StoreEvent.ViewChanged(View view) -> beginView(state, view);
      case StoreEvent.PeerFenced() ->
          promise(new ReplicaState(state.copy(), state.inStep(), true, state.round()));
      case StoreEvent.Requested(var commands) ->
          requested(state, LogEntry.newBuilder().addAllCommands(commands).build());
      case StoreEvent.Delivered(NodeName sender, ReplicaMessage message) ->
          state
                  .round()
                  .filter(round -> round.message().getView().equals(message.getView()))
                  .isPresent()
              ? delivered(state, sender, message)
              : Step.refuse(state, StoreRefusal.OTHER_VIEW);
    };
  }

  /** Whether the present view has a term, or is about to. Spec: {@code StoreNode!MayLead}. */
  public boolean mayLead(ReplicaState state) {
    boolean standsIn =
        nodes == 2 && (state.copy().position().getAlone() || (state.inStep() && state.peerOut()));
    return state
        .round()
        .map(ViewRound::view)
        .filter(view -> view.quorate() && (2 * view.members().size() > nodes || standsIn))
        .isPresent();
  }

  /** A process that leaves the group while its node stays has ended, and with it its memory. */
  private static Step<ReplicaState, StoreEffect> beginView(ReplicaState state, View view) {
    boolean left =
        state
            .round()
            .filter(
                old -> old.view().members().size() == 2 && old.view().nodes().equals(view.nodes()))
            .isPresent();
    boolean peerOut = view.members().size() == 1 && (state.peerOut() || left);
    ViewRound round = ViewRound.of(view);
    return Step.to(
        new ReplicaState(state.copy(), state.inStep(), peerOut, Optional.of(round)),
        send(round.message().setHello(state.copy().position())));
  }

  private Step<ReplicaState, StoreEffect> delivered(
      ReplicaState state, NodeName sender, ReplicaMessage message) {
    ViewRound round = state.round().orElseThrow();
    return switch (message.getKindCase()) {
      case HELLO -> promise(state.with(round.greeted(sender, message.getHello())));
      case PROMISED -> install(state, round.promisedBy(sender));
      case INSTALL -> adopt(state, round, message.getInstall());
      case FORWARD ->
          round.leader().equals(self) ? requested(state, message.getForward()) : Step.to(state);
      case ENTRY -> sender.equals(self) ? Step.to(state) : accept(state, round, message.getEntry());
      case STORED -> commit(state, round.storedBy(sender, message.getStored()));
      case KIND_NOT_SET -> Step.refuse(state, StoreRefusal.OUT_OF_TURN);
    };
  }

  /** Spec: {@code Store!Promise}. */
  private Step<ReplicaState, StoreEffect> promise(ReplicaState state) {
    Optional<ViewRound> greeted =
        state
            .round()
            .filter(round ->
                round.phase() == ViewRound.Phase.GREETING
                    && round.hellos().keySet().containsAll(round.view().members()));
    if (greeted.isEmpty() || !mayLead(state)) {
      return Step.to(state);
    }
    ViewRound round = greeted.get().in(ViewRound.Phase.PROMISED);
    Position position =
        state.copy().position().toBuilder()
            .setPromised(round.term())
            .setAlone(round.view().members().size() == 1)
            .build();
    Copy copy = new Copy(position, state.copy().store());
    JournalRecord record =
        JournalRecord.newBuilder()
            .setCheckpoint(Checkpoint.newBuilder().setPosition(position))
            .build();
    return Step.to(
        state.with(copy, round),
        new StoreEffect.Save(
            record, copy, round.message().setPromised(NoFields.getDefaultInstance()).build()));
  }

  /** Spec: {@code Store!Install}. */
  private Step<ReplicaState, StoreEffect> install(ReplicaState state, ViewRound round) {
    if (!round.promised().containsAll(round.view().members()) || !round.source().equals(self)) {
      return Step.to(state.with(round));
    }
    Position own = state.copy().position();
    Checkpoint.Builder copy =
        round.allAreAt(own) ? Checkpoint.newBuilder() : state.copy().whole().toBuilder();
    return Step.to(
        state.with(round),
        send(round.message().setInstall(copy.setPosition(own.toBuilder().setTerm(round.term())))));
  }

  /** Spec: {@code Store!Adopt}. */
  private Step<ReplicaState, StoreEffect> adopt(
      ReplicaState state, ViewRound round, Checkpoint copy) {
    return round.phase() == ViewRound.Phase.PROMISED
        ? save(
            state,
            round.in(ViewRound.Phase.SERVING),
            JournalRecord.newBuilder().setCheckpoint(copy).build())
        : Step.refuse(state, StoreRefusal.OUT_OF_TURN);
  }

  /** Spec: {@code Store!Propose}. */
  private Step<ReplicaState, StoreEffect> requested(ReplicaState state, LogEntry commands) {
    if (!state.isServing()) {
      return Step.refuse(state, StoreRefusal.OUT_OF_TURN);
    }
    ViewRound round = state.round().orElseThrow();
    if (!round.leader().equals(self)) {
      return Step.to(state, send(round.message().setForward(commands)));
    }
    LogEntry entry =
        commands.toBuilder()
            .setIndex(state.copy().position().getIndex() + 1)
            .setMaxBytes(maxBytes)
            .build();
    Step<ReplicaState, StoreEffect> own = accept(state, round, entry);
    return Step.to(
        own.state(),
        Iterables.concat(ImmutableList.of(send(round.message().setEntry(entry))), own.effects()));
  }

  /** Spec: {@code Store!Accept}. */
  private Step<ReplicaState, StoreEffect> accept(
      ReplicaState state, ViewRound round, LogEntry entry) {
    return state.isServing() && entry.getIndex() == state.copy().position().getIndex() + 1
        ? save(state, round, JournalRecord.newBuilder().setEntry(entry).build())
        : Step.refuse(state, StoreRefusal.OUT_OF_TURN);
  }

  private Step<ReplicaState, StoreEffect> save(
      ReplicaState state, ViewRound round, JournalRecord record) {
    ImmutableMap.Builder<Long, Applied> own = ImmutableMap.builder();
    Copy copy =
        state
            .copy()
            .after(
                record,
                (command, applied) -> {
                  if (command.getOrigin().equals(self.value())) {
                    own.put(command.getNumber(), applied);
                  }
                });
    long index = copy.position().getIndex();
    StoreEffect.Commit commit = new StoreEffect.Commit(copy.store(), own.buildOrThrow());
    return Step.to(
        state.with(copy, round.awaiting(round.uncommitted().plus(index, commit))),
        new StoreEffect.Save(record, copy, round.message().setStored(index).build()));
  }

  /** Spec: {@code Store!Acknowledge}. */
  private Step<ReplicaState, StoreEffect> commit(ReplicaState state, ViewRound round) {
    int needed = Math.min(nodes / 2 + 1, round.view().members().size());
    long index =
        round.stored().values().stream()
            .sorted(Comparator.reverseOrder())
            .skip(needed - 1L)
            .findFirst()
            .orElse(-1L);
    return Step.to(
        state.with(round.awaiting(round.uncommitted().tailMap(index, false))),
        round.uncommitted().headMap(index, true).values());
  }

  private static StoreEffect send(ReplicaMessage.Builder message) {
    return new StoreEffect.Multicast(message.build());
  }
}
