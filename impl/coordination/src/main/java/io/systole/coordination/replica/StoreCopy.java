package io.systole.coordination.replica;

import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Jump;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.util.function.BiConsumer;

/** The persistent state of a replica. */
public record StoreCopy(Position position, Store store) {
  public static final StoreCopy EMPTY = new StoreCopy(Position.getDefaultInstance(), Store.EMPTY);

  /** The copy after a record of the journal. Each command's result goes to {@code results}. */
  public StoreCopy after(
      JournalRecord record, BiConsumer<StoreCommand, StoreCommandResult> results) {
    if (record.hasCheckpoint()) {
      Checkpoint checkpoint = record.getCheckpoint();
      Store base = checkpoint.hasImage() ? Store.of(checkpoint.getImage()) : store;
      Jump jump = checkpoint.getJump();
      return new StoreCopy(
          checkpoint.getPosition(),
          checkpoint.hasJump() ? base.jumped(jump.getKnown(), jump.getEpochMillis()) : base);
    }
    Store next = store;
    for (StoreCommand command : record.getEntry().getCommandsList()) {
      StoreCommandResult applied = StoreCommandResult.of(next, command, record.getEntry());
      results.accept(command, applied);
      next = applied.store();
    }
    // Voters change at the start of a store term. An entry is written only after all members have
    // saved that start. So an entry proves that the change is complete. Spec: StoreNode!Accept.
    return new StoreCopy(
        position.toBuilder().setIndex(record.getEntry().getIndex()).clearFormer().build(), next);
  }

  /** Marks this copy as possibly restored from a backup. Spec: {@code Store!PutBack}. */
  public StoreCopy inDoubt() {
    return new StoreCopy(position.toBuilder().setDoubtful(true).build(), store);
  }

  /** The effect that writes only this copy's log position to the journal, and sends nothing. */
  public StoreEffect.Save savePosition() {
    return save(Checkpoint.newBuilder(), ReplicaMessage.getDefaultInstance());
  }

  StoreEffect.Save saveWhole() {
    return new StoreEffect.Save(
        JournalRecord.getDefaultInstance(), this, ReplicaMessage.getDefaultInstance());
  }

  StoreEffect.Save save(Checkpoint.Builder checkpoint, ReplicaMessage afterwards) {
    return new StoreEffect.Save(
        JournalRecord.newBuilder().setCheckpoint(checkpoint.setPosition(position)).build(),
        this,
        afterwards);
  }
}
