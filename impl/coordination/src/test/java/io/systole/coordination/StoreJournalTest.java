package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.LogEntry;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreJournalTest {
  @TempDir Path folder;

  private static StoreEffect.Save put(Copy before, int bytes) {
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFrom(new byte[bytes]));
    JournalRecord record =
        JournalRecord.newBuilder()
            .setEntry(
                LogEntry.newBuilder()
                    .setIndex(before.position().getIndex() + 1)
                    .setMaxBytes(2 << 20)
                    .addCommands(
                        StoreCommand.newBuilder()
                            .setTxn(
                                TxnRequest.newBuilder()
                                    .addSuccess(RequestOp.newBuilder().setRequestPut(put)))))
            .build();
    return new StoreEffect.Save(
        record, before.after(record, (_, _) -> {}), ReplicaMessage.getDefaultInstance());
  }

  /** The copy by the size of the file. */
  private NavigableMap<Long, Copy> write(int count, int bytes) throws IOException {
    NavigableMap<Long, Copy> copies = new TreeMap<>();
    Copy copy = Copy.EMPTY;
    try (StoreJournal journal = new StoreJournal(file(), copy)) {
      for (int i = 0; i < count; i++) {
        StoreEffect.Save save = put(copy, bytes);
        journal.append(List.of(save));
        copy = save.copy();
        copies.put(Files.size(file()), copy);
      }
    }
    return copies;
  }

  private Path file() {
    return folder.resolve("journal");
  }

  @Test
  void aTornEndLosesOnlyItsOwnFrame() throws IOException {
    NavigableMap<Long, Copy> copies = write(3, 5);
    byte[] whole = Files.readAllBytes(file());
    for (long size = copies.firstKey(); size <= whole.length; size++) {
      Files.write(file(), Arrays.copyOf(whole, (int) size));
      assertEquals(copies.floorEntry(size).getValue(), StoreJournal.read(file()));
    }
  }

  @Test
  void damageBeforeTheEndIsRefused() throws IOException {
    long lastFrame = write(2, 5).firstKey();
    byte[] whole = Files.readAllBytes(file());
    for (int at = 0; at < lastFrame; at++) {
      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      Files.write(file(), damaged);
      assertThrows(IOException.class, () -> StoreJournal.read(file()), "byte " + at);
    }
  }

  @Test
  void theFileStaysSmall() throws IOException {
    NavigableMap<Long, Copy> copies = write(30, 1 << 20);
    assertTrue(copies.lastKey() < 16 << 20);
    assertEquals(copies.get(Files.size(file())), StoreJournal.read(file()));
  }

  @Test
  void aWriteBeyondTheLimitChangesNothing() {
    Copy some = put(Copy.EMPTY, 10).copy();
    assertEquals(some.store(), put(some, 2 << 20).copy().store());
  }
}
