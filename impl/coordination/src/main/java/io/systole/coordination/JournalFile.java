package io.systole.coordination;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.store.ImageParts;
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
 * One file of journal format 3, open for writing: a line that names the format, the seal, and
 * {@link Frames}. The first frames are the parts of an image, and the others hold records.
 *
 * <p>The seal is a length and its checksum. It is set after the file was forced to the disk up to
 * that length. So a fault before it is damage, and a fault after it is a write that never ended.
 */
final class JournalFile implements AutoCloseable {
  static final ByteString FORMAT = ByteString.copyFromUtf8("systole store 3\n");
  static final int SEAL_BYTES = Long.BYTES + Integer.BYTES;

  /** An image is forced in such steps, so that other writes never wait for much of it. */
  private static final long STEP_BYTES = 4 << 20;

  private final FileChannel channel;
  private volatile long forced;

  private JournalFile(FileChannel channel) {
    this.channel = channel;
  }

  /** Opens a file, and removes all after its first {@code length} bytes. */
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

  /** Makes an empty file, for {@link #begin}. */
  static JournalFile create(Path file) throws IOException {
    Files.deleteIfExists(file);
    return new JournalFile(
        PrivateFiles.open(
            file,
            StandardOpenOption.CREATE_NEW,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE));
  }

  /** The length in a seal, unless the seal is damaged. */
  static OptionalLong sealed(byte[] seal) {
    if (seal.length < SEAL_BYTES) {
      return OptionalLong.empty();
    }
    long length = Longs.fromByteArray(seal);
    return seal(length).equals(ByteBuffer.wrap(seal))
        ? OptionalLong.of(length)
        : OptionalLong.empty();
  }

  /** The bytes that are on the disk. Any thread may ask. */
  long size() {
    return forced;
  }

  /** Returns when an empty file has a copy on the disk. */
  void begin(Copy copy) throws IOException {
    write(FORMAT.concat(ByteString.copyFrom(seal(0))).asReadOnlyByteBuffer());
    for (ImagePart part : ImageParts.all(copy.store())) {
      write(Frames.of(part));
      if (channel.position() - forced >= STEP_BYTES) {
        force();
      }
    }
    Checkpoint.Builder position = Checkpoint.newBuilder().setPosition(copy.position());
    append(List.of(JournalRecord.newBuilder().setCheckpoint(position).build()));
  }

  /** Returns when the records are on the disk. */
  void append(List<JournalRecord> records) throws IOException {
    for (JournalRecord record : records) {
      write(Frames.of(record));
    }
    force();
  }

  /** Appends the frames that another file has from {@code from} on, and returns where they end. */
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

  /** The seal reaches the disk with the next write, or when the kernel writes it back. */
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
        .putInt(Frames.checksum(Longs.toByteArray(length)))
        .flip();
  }
}
