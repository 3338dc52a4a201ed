package io.systole.coordination;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.store.StoreImageCursor;
import io.systole.coordination.wire.ReplicaWire.Checkpoint;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.posix.PrivateFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes one journal file of format 3. The file has a line that names the format, a seal, and
 * {@link ChecksummedFrames}. The first frames hold a store image, and the others hold records.
 *
 * <p>The seal records, with a checksum, the length up to which the file has been synced. So a bad
 * frame within that length is damage. A bad frame beyond it is only an unfinished write.
 */
final class JournalFile implements AutoCloseable {
  static final ByteString FORMAT = ByteString.copyFromUtf8("systole store 3\n");
  static final int SEAL_BYTES = Long.BYTES + Integer.BYTES;

  /** A large write is synced in steps of this size, so that no sync blocks the disk for long. */
  private static final long STEP_BYTES = 4 << 20;

  private final FileChannel channel;
  private volatile long forced;

  private JournalFile(FileChannel channel) {
    this.channel = channel;
  }

  static JournalFile resume(Path file, long length) throws IOException {
    JournalFile opened =
        new JournalFile(FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    try {
      opened.channel.truncate(length).position(length);
      opened.force();
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  static JournalFile create(Path file) throws IOException {
    Files.deleteIfExists(file);
    return new JournalFile(
        PrivateFiles.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE));
  }

  /** The synced length that a file's header (its seal) records; empty if the seal is damaged. */
  static OptionalLong sealed(byte[] seal) {
    if (seal.length < SEAL_BYTES) {
      return OptionalLong.empty();
    }
    long length = Longs.fromByteArray(seal);
    return seal(length).equals(ByteBuffer.wrap(seal))
        ? OptionalLong.of(length)
        : OptionalLong.empty();
  }

  /** The number of bytes that have been forced to the disk. Any thread may call this. */
  long size() {
    return forced;
  }

  /** Writes a copy of the store into the empty file, and returns when it is on the disk. */
  void begin(StoreCopy copy) throws IOException {
    write(FORMAT.concat(ByteString.copyFrom(seal(0))).asReadOnlyByteBuffer());
    for (ImagePart part : StoreImageCursor.all(copy.store())) {
      write(ChecksummedFrames.of(part));
      if (channel.position() - forced >= STEP_BYTES) {
        force();
      }
    }
    Checkpoint.Builder position = Checkpoint.newBuilder().setPosition(copy.position());
    append(List.of(JournalRecord.newBuilder().setCheckpoint(position).build()));
  }

  void append(List<JournalRecord> records) throws IOException {
    for (JournalRecord record : records) {
      write(ChecksummedFrames.of(record));
    }
    force();
  }

  /** Appends {@code other} from offset {@code from} on. Returns the offset reached there. */
  long appendRest(JournalFile other, long from) throws IOException {
    long end = other.size();
    for (long at = from; at < end; ) {
      long copied = other.channel.transferTo(at, Math.min(STEP_BYTES, end - at), channel);
      if (copied == 0) {
        throw new EOFException("the journal has lost its end");
      }
      at += copied;
      force();
    }
    return end;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private void write(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      int _ = channel.write(bytes);
    }
  }

  /** Syncs the file, then notes the synced length in the file's header. That note is not synced. */
  private void force() throws IOException {
    channel.force(false);
    forced = channel.position();
    ByteBuffer seal = seal(forced);
    while (seal.hasRemaining()) {
      int _ = channel.write(seal, (long) FORMAT.size() + seal.position());
    }
  }

  private static ByteBuffer seal(long length) {
    return ByteBuffer.allocate(SEAL_BYTES)
        .putLong(length)
        .putInt(ChecksummedFrames.checksum(Longs.toByteArray(length)))
        .flip();
  }
}
