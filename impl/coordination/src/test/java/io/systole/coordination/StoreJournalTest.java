package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import io.systole.coordination.replica.StoreCopy;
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
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreJournalTest {
  @TempDir Path folder;

  private static StoreEffect.Save put(StoreCopy before, int bytes) {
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
  private NavigableMap<Long, StoreCopy> write(int count, int bytes) throws IOException {
    NavigableMap<Long, StoreCopy> copies = new TreeMap<>();
    StoreCopy copy = StoreCopy.EMPTY;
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
  void aTornEndLosesOnlyItsOwnFrameAndIsRemoved() throws IOException {
    StoreCopy before = write(2, 5).lastEntry().getValue();
    byte[] sealed = Files.readAllBytes(file());
    StoreEffect.Save next = put(before, 5);
    byte[] frame = ChecksummedFrames.of(next.record()).array();
    for (int size = 0; size < frame.length; size++) {
      byte[] cut = Arrays.copyOf(frame, size);
      byte[] holed = frame.clone();
      holed[size] ^= 1;
      for (byte[] torn : List.of(cut, holed, new byte[size])) {
        Files.write(file(), Bytes.concat(sealed, torn));
        assertEquals(before, StoreJournal.read(file()));
      }
    }
    try (StoreJournal journal = StoreJournal.open(file()).journal()) {
      journal.append(List.of(next));
    }
    assertEquals(next.copy(), StoreJournal.read(file()));
  }

  @Test
  void everyChangedOrMissingByteIsNoticed() throws IOException {
    NavigableMap<Long, StoreCopy> copies = write(3, 5);
    byte[] whole = Files.readAllBytes(file());
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= 0x40;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        Files.write(file(), damaged);
        StoreJournal.Damaged found =
            assertThrows(StoreJournal.Damaged.class, () -> StoreJournal.open(file()), "byte " + at);
        if (at >= copies.firstKey()) {
          assertEquals(Optional.of(copies.floorEntry((long) at).getValue()), found.readable());
        }
        assertArrayEquals(damaged, Files.readAllBytes(file()));
      }
    }
  }

  @Test
  void aNewerFormatIsNoDamage() throws IOException {
    Files.writeString(file(), "systole store 4\n");
    assertEquals(
        file() + " has a newer format; install the version that wrote it",
        assertThrows(IOException.class, () -> StoreJournal.open(file())).getMessage());
  }

  @Test
  void writesGoOnWhileTheFileIsWrittenAnew() throws IOException {
    Deque<Runnable> aside = new ArrayDeque<>();
    StoreCopy copy = StoreCopy.EMPTY;
    try (StoreJournal journal = new StoreJournal(file(), copy, aside::add)) {
      for (int i = 0; i < 20; i++) {
        copy = append(journal, copy, 1 << 20);
      }
      assertEquals(1, aside.size());
      assertEquals(copy, StoreJournal.read(file()));
      aside.remove().run();
      copy = append(journal, append(journal, copy, 1), 2);
      assertTrue(Files.size(file()) < 12 << 20, Files.size(file()) + " bytes");
      assertEquals(copy, StoreJournal.read(file()));
      aside.forEach(Runnable::run);
    }
  }

  @Test
  void aReplacedCopyEndsTheRewriting() throws IOException {
    Deque<Runnable> aside = new ArrayDeque<>();
    StoreCopy copy = StoreCopy.EMPTY;
    try (StoreJournal journal = new StoreJournal(file(), copy, aside::add)) {
      while (aside.isEmpty()) {
        copy = append(journal, copy, 1 << 20);
      }
      StoreCopy other = put(StoreCopy.EMPTY, 7).copy();
      journal.replace(other);
      aside.forEach(Runnable::run);
      assertEquals(append(journal, other, 1), StoreJournal.read(file()));
    }
  }

  private static StoreCopy append(StoreJournal journal, StoreCopy before, int bytes)
      throws IOException {
    StoreEffect.Save save = put(before, bytes);
    journal.append(List.of(save));
    return save.copy();
  }

  @Test
  void aWriteBeyondTheLimitChangesNothing() {
    StoreCopy some = put(StoreCopy.EMPTY, 10).copy();
    assertEquals(some.store(), put(some, 2 << 20).copy().store());
  }
}
