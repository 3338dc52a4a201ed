package io.systole.coordination;

import com.google.common.hash.Hashing;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Records the journal's latest log position in a file outside the journal's folder. An intact
 * journal is never behind the recorded position. So a journal that is behind was removed or
 * restored from a backup. If this file is unreadable, it is ignored.
 */
public final class JournalPositionFile implements AutoCloseable {
  private static final int NUMBERS_BYTES = 4 * Long.BYTES;
  private static final int BYTES = NUMBERS_BYTES + Long.BYTES;

  private final FileChannel channel;
  private Position written;

  public JournalPositionFile(Path file) throws IOException {
    channel =
        PrivateFiles.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      written = read(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Whether this file records a later position. If so, the journal has lost records. */
  public boolean isAheadOf(Position journal) {
    return written.getPromised() > journal.getPromised()
        || LogPositionComparison.isNewer(written, journal.toBuilder().clearMark().build());
  }

  /**
   * Writes the journal's log position into the position file. The position file is synced to disk
   * only when the replica has agreed to a new store term.
   */
  public void write(Position position) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(position.getPromised())
            .putLong(position.getEra())
            .putLong(position.getTerm())
            .putLong(position.getIndex());
    bytes.putLong(checksum(bytes)).flip();
    while (bytes.hasRemaining()) {
      int _ = channel.write(bytes, bytes.position());
    }
    if (position.getPromised() != written.getPromised()) {
      channel.force(false);
    }
    written = position.toBuilder().clearMark().build();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private static Position read(FileChannel channel) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    if (channel.read(bytes, 0) < BYTES || bytes.getLong(NUMBERS_BYTES) != checksum(bytes)) {
      return Position.getDefaultInstance();
    }
    bytes.flip();
    return Position.newBuilder()
        .setPromised(bytes.getLong())
        .setEra(bytes.getLong())
        .setTerm(bytes.getLong())
        .setIndex(bytes.getLong())
        .build();
  }

  private static long checksum(ByteBuffer bytes) {
    return Hashing.crc32c().hashBytes(bytes.slice(0, NUMBERS_BYTES)).padToLong();
  }
}
