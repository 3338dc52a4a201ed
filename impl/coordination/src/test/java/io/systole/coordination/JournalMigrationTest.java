package io.systole.coordination;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.StoreImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The journal was written by commit ca69ddff. It has an image, changes of the term, and entries
 * with every kind of command. Some of them failed, and the history has exceeded its limit.
 */
class JournalMigrationTest {
  /** The SHA-256 of the image that the writer had in its memory at the end. */
  private static final String IMAGE =
      "099cd767672f60a6e33351540d3544df93bb3af46c4d4cc522530f718718e2f0";

  @TempDir Path folder;
  private byte[] released = new byte[0];

  @BeforeEach
  void unpack() throws IOException {
    released = unpacked("journal-ca69ddff.gz");
  }

  private byte[] unpacked(String name) throws IOException {
    try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream(name))) {
      return in.readAllBytes();
    }
  }

  private Path journal(byte[] content) throws IOException {
    return Files.write(folder.resolve("journal"), content);
  }

  @Test
  void theOldEntriesGiveTheStoreThatTheirWriterHad() throws IOException {
    Path file = journal(released);
    StoreJournal.Opened opened = StoreJournal.open(file);
    opened.journal().close();
    Store store = opened.copy().store();
    StoreImage image =
        StoreImage.newBuilder()
            .setRevision(store.revision())
            .setCompacted(store.history().compacted())
            .addAllKeys(store.keys().values())
            .addAllLeases(store.leases().values())
            .addAllHistory(store.history().kept().values())
            .build();
    assertEquals(IMAGE, Hashing.sha256().hashBytes(image.toByteArray()).toString());
    assertEquals(1_999_213, store.bytes());
    assertEquals(2, opened.copy().position().getTerm());
    assertEquals(198, opened.copy().position().getIndex());
    assertTrue(ByteString.copyFrom(Files.readAllBytes(file)).startsWith(JournalFile.FORMAT));
    assertEquals(opened.copy(), StoreJournal.read(file));
  }

  /** Commit 9cb55544 wrote this journal on a single node. */
  @Test
  void format2BecomesFormat3WithoutVoters() throws IOException {
    Path file = journal(unpacked("journal-9cb55544.gz"));
    StoreJournal.Opened opened = StoreJournal.open(file);
    opened.journal().close();
    assertEquals(
        List.of("Köln", "node2"),
        opened.copy().store().keys().values().stream()
            .map(pair -> pair.getValue().toStringUtf8())
            .toList());
    assertTrue(opened.copy().position().getAlone());
    assertEquals(0, opened.copy().position().getVotersCount());
    assertTrue(ByteString.copyFrom(Files.readAllBytes(file)).startsWith(JournalFile.FORMAT));
    assertEquals(opened.copy(), StoreJournal.read(file));
  }

  @Test
  void aTornEndIsDropped() throws IOException {
    Path cut = journal(Arrays.copyOf(released, released.length - 1));
    assertEquals(197, StoreJournal.read(cut).position().getIndex());
    Path zeros = journal(Arrays.copyOf(released, released.length + 100));
    assertEquals(198, StoreJournal.read(zeros).position().getIndex());
  }

  @Test
  void aDamagedJournalIsNotMigrated() throws IOException {
    released[released.length / 2] ^= 1;
    Path file = journal(released);
    assertThrows(StoreJournal.Damaged.class, () -> StoreJournal.open(file));
    assertArrayEquals(released, Files.readAllBytes(file));
  }
}
