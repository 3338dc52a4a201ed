package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Jump;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import org.pcollections.TreePMap;

/** The steps that change a replica's copy of the store by catch-up, consent or restore. */
final class CatchUpAndRestoreSteps {
  private CatchUpAndRestoreSteps() {}

  /** Applies and saves records that were fetched from a peer. Spec: {@code Store!CatchUp}. */
  static Step<ReplicaState, StoreEffect> records(
      NodeName self, ReplicaState state, ImmutableList<JournalRecord> records) {
    ReplicaState next = state;
    ImmutableList.Builder<StoreEffect> saves = ImmutableList.builder();
    for (JournalRecord sent : records) {
      Position own = next.copy().position();
      JournalRecord.Builder record = sent.toBuilder();
      if (sent.hasCheckpoint()) {
        record
            .getCheckpointBuilder()
            .setPosition(LogPositionComparison.taken(own, sent.getCheckpoint().getPosition()));
      } else if (sent.getEntry().getIndex() != own.getIndex() + 1) {
        return Step.refuse(state, StoreRefusal.OUT_OF_TURN);
      }
      next = applied(self, next, record.build());
      saves.add(
          new StoreEffect.Save(record.build(), next.copy(), ReplicaMessage.getDefaultInstance()));
    }
    return wants(state, next.copy().position())
        ? Step.to(next, saves.build())
        : Step.refuse(state, StoreRefusal.NOT_WANTED);
  }

  /** Replaces the store with a peer's store image. The results of pending commands are lost. */
  static Step<ReplicaState, StoreEffect> image(ReplicaState state, StoreCopy other) {
    if (!wants(state, other.position())) {
      return Step.refuse(state, StoreRefusal.NOT_WANTED);
    }
    Position own = state.copy().position();
    StoreCopy copy =
        new StoreCopy(LogPositionComparison.taken(own, other.position()), other.store());
    ReplicaState next = state.with(copy, TreePMap.empty());
    return LogPositionComparison.displaces(own, other.position())
        ? Step.to(next, new StoreEffect.SetAside(state.copy().store()), copy.saveWhole())
        : Step.to(next, copy.saveWhole());
  }

  /** Begins an era by consent or restore. Spec: {@code Store!Consent}, {@code Store!Restore}. */
  static Step<ReplicaState, StoreEffect> era(
      NodeName self, ReplicaState state, StoreEvent.EraBegun begun) {
    Position own = state.copy().position();
    Position.Builder at = own.toBuilder().setEra(begun.era()).setRestored(!begun.consent());
    if (begun.consent()) {
      at.setHolder(self.value())
          .setAlone(true)
          .setDoubtful(false)
          .setPromised(Math.max(own.getPromised(), 1));
    }
    Jump jump = begun.jump();
    Store store = begun.contents().orElse(state.copy().store());
    StoreCopy copy =
        new StoreCopy(at.build(), store.jumped(jump.getKnown(), jump.getEpochMillis()));
    return Step.to(
        state.withoutRound().with(copy, TreePMap.empty()),
        begun.contents().isPresent()
            ? copy.saveWhole()
            : copy.save(
                Checkpoint.newBuilder().setJump(jump), ReplicaMessage.getDefaultInstance()));
  }

  /** Applies a journal record. The replies to this node's clients are kept until the commit. */
  static ReplicaState applied(NodeName self, ReplicaState state, JournalRecord record) {
    ImmutableMap.Builder<Long, StoreCommandResult> own = ImmutableMap.builder();
    StoreCopy copy =
        state
            .copy()
            .after(
                record,
                (command, applied) -> {
                  if (command.getOrigin().equals(self.value())) {
                    own.put(command.getNumber(), applied);
                  }
                });
    return state.with(copy, state.carried().plusAll(own.buildKeepingLast()));
  }

  private static boolean wants(ReplicaState state, Position other) {
    return LogPositionComparison.isNewer(other, state.copy().position())
        && state
            .round()
            .map(round ->
                round.phase() == RoundProgress.Phase.GREETING
                    && round.isGreeted()
                    && !LogPositionComparison.isNewer(other, round.hellos().newest()))
            .orElse(true);
  }
}
