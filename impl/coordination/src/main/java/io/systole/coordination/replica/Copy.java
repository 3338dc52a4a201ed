package io.systole.coordination.replica;

import io.systole.coordination.store.Applied;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.util.function.BiConsumer;

/** The persistent state of a replica. */
public record Copy(Position position, Store store) {
  public static final Copy EMPTY = new Copy(Position.getDefaultInstance(), Store.EMPTY);

  /** The copy after a record of the journal. Each command's result goes to {@code results}. */
  public Copy after(JournalRecord record, BiConsumer<StoreCommand, Applied> results) {
    if (record.hasCheckpoint()) {
      Checkpoint checkpoint = record.getCheckpoint();
      return new Copy(
          checkpoint.getPosition(),
          checkpoint.hasImage() ? Store.of(checkpoint.getImage()) : store);
    }
    Store next = store;
    for (StoreCommand command : record.getEntry().getCommandsList()) {
      Applied applied = Applied.of(next, command, record.getEntry());
      results.accept(command, applied);
      next = applied.store();
    }
    return new Copy(position.toBuilder().setIndex(record.getEntry().getIndex()).build(), next);
  }

  public Checkpoint whole() {
    return Checkpoint.newBuilder().setPosition(position).setImage(store.image()).build();
  }
}
