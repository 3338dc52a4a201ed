package io.systole.coordination;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.wire.ReplicaWire.JournalFrame;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * A replica's copy on the disk: a line that names the format, then frames. A frame has its length,
 * the checksum of the length, the checksum of the content (4 bytes each), and the content. Each is
 * forced to the disk before the next, so only the last one can be torn. For one thread.
 */
public final class StoreJournal implements AutoCloseable {
  private static final ByteString FORMAT = ByteString.copyFromUtf8("systole store 1\n");
  private static final int HEAD = 3 * Integer.BYTES;

  /** A journal is written anew when it has grown by this, and to twice its size. */
  private static final long GROWTH_BYTES = 8 << 20;

  private final Path file;
  private FileChannel channel;
  private long rewriteAt;

  /** Replaces the file by one with {@code copy}. */
  public StoreJournal(Path file, Copy copy) throws IOException {
    this.file = file;
    this.channel = rewrite(copy);
  }

  /** Reads the state from a file. A missing file gives the empty state. */
  public static Copy read(Path file) throws IOException {
    if (Files.notExists(file)) {
      return Copy.EMPTY;
    }
    ByteString rest = ByteString.copyFrom(Files.readAllBytes(file));
    if (!rest.startsWith(FORMAT)) {
      throw new IOException(file + " is not of format 1; install the version that wrote it");
    }
    rest = rest.substring(FORMAT.size());
    Optional<Copy> copy = Optional.empty();
    for (Optional<ByteString> content = next(file, rest);
        content.isPresent();
        content = next(file, rest)) {
      for (JournalRecord record : JournalFrame.parseFrom(content.get()).getRecordsList()) {
        copy = Optional.of(copy.orElse(Copy.EMPTY).after(record, (_, _) -> {}));
      }
      rest = rest.substring(HEAD + content.get().size());
    }
    return copy.orElseThrow(() -> damaged(file));
  }

  /** Returns when all is on the disk. Entries that only read need not be. */
  public void append(List<StoreEffect.Save> saves) throws IOException {
    List<JournalRecord> records =
        saves.stream().map(StoreEffect.Save::record).filter(StoreJournal::changes).toList();
    if (channel.position() > rewriteAt) {
      channel.close();
      channel = rewrite(saves.getLast().copy());
    } else if (!records.isEmpty()) {
      write(channel, frame(records));
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /** Whether a record has to outlive the process. */
  public static boolean changes(JournalRecord record) {
    return record.hasCheckpoint()
        || record.getEntry().getCommandsList().stream()
            .anyMatch(command -> command.getKindCase() != StoreCommand.KindCase.KIND_NOT_SET);
  }

  private static Optional<ByteString> next(Path file, ByteString rest) throws IOException {
    if (rest.size() < HEAD || IntStream.range(0, rest.size()).allMatch(i -> rest.byteAt(i) == 0)) {
      return Optional.empty();
    }
    ByteBuffer head = rest.asReadOnlyByteBuffer();
    int length = head.getInt();
    if (length < 0 || head.getInt() != checksum(rest.substring(0, Integer.BYTES))) {
      throw damaged(file);
    }
    int there = rest.size() - HEAD;
    if (length <= there && head.getInt() == checksum(rest.substring(HEAD, HEAD + length))) {
      return Optional.of(rest.substring(HEAD, HEAD + length));
    }
    if (length < there) {
      throw damaged(file);
    }
    return Optional.empty();
  }

  private static IOException damaged(Path file) {
    return new IOException(
        file + " is damaged; remove it while all other nodes run, and they send their" + " copy");
  }

  private FileChannel rewrite(Copy copy) throws IOException {
    Path folder = PrivateFiles.folder(Objects.requireNonNull(file.getParent()));
    Path next = file.resolveSibling(file.getFileName() + ".new");
    ByteString whole =
        FORMAT.concat(
            frame(List.of(JournalRecord.newBuilder().setCheckpoint(copy.whole()).build())));
    try (FileChannel fresh =
            PrivateFiles.open(
                next,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING);
        FileChannel names = FileChannel.open(folder)) {
      write(fresh, whole);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      names.force(true);
    }
    rewriteAt = whole.size() + Math.max(GROWTH_BYTES, whole.size());
    return FileChannel.open(file, StandardOpenOption.APPEND);
  }

  private static ByteString frame(List<JournalRecord> records) {
    ByteString content = JournalFrame.newBuilder().addAllRecords(records).build().toByteString();
    int ofLength = checksum(ByteString.copyFrom(Ints.toByteArray(content.size())));
    return ByteString.copyFrom(
            ByteBuffer.allocate(HEAD)
                .putInt(content.size())
                .putInt(ofLength)
                .putInt(checksum(content))
                .flip())
        .concat(content);
  }

  private static void write(FileChannel to, ByteString bytes) throws IOException {
    ByteBuffer rest = bytes.asReadOnlyByteBuffer();
    while (rest.hasRemaining()) {
      int _ = to.write(rest);
    }
    to.force(false);
  }

  private static int checksum(ByteString bytes) {
    CRC32C sum = new CRC32C();
    sum.update(bytes.asReadOnlyByteBuffer());
    return (int) sum.getValue();
  }
}
