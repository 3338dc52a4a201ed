package io.systole.coordination;

import com.google.common.io.CountingInputStream;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreImageReader;
import io.systole.coordination.wire.ReplicaWire.JournalFrame;
import io.systole.coordination.wire.ReplicaWire.JournalRecord;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.StoreWire.ImagePart;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a journal of any format, one frame at a time. */
final class JournalReader {
  private static final String NAME = "systole store ";

  /** In format 1, each frame is a list of records, and the first frame has the whole store. */
  private static final ByteString FORMAT_1 = ByteString.copyFromUtf8(NAME + "1\n");

  /**
   * Format 2 is read exactly like format 3. Format 3 exists only so that older Systole releases
   * refuse the journal, because they would ignore its list of voters.
   */
  private static final ByteString FORMAT_2 = ByteString.copyFromUtf8(NAME + "2\n");

  private final Path file;
  private final CountingInputStream in;
  private Optional<StoreCopy> copy = Optional.empty();
  private long length;
  private long commands;

  /**
   * The contents of a journal.
   *
   * @param length the file's length without a torn write at its end
   * @param commands the number of commands that follow the store image
   * @param current whether the file has the current format
   */
  record Contents(StoreCopy copy, long length, long commands, boolean current) {}

  private JournalReader(Path file, InputStream in) {
    this.file = file;
    this.in = new CountingInputStream(in);
  }

  static Contents read(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return new JournalReader(file, in).contents();
    }
  }

  private Contents contents() throws IOException {
    ByteString format = ByteString.copyFrom(in.readNBytes(FORMAT_1.size()));
    boolean current = format.equals(JournalFile.FORMAT);
    try {
      if (current || format.equals(FORMAT_2)) {
        readSealed();
      } else if (format.equals(FORMAT_1)) {
        readFormat1();
      } else if (format.toStringUtf8().matches(NAME + "[4-9]\n")) {
        throw new IOException(file + " has a newer format; install the version that wrote it");
      }
    } catch (InvalidProtocolBufferException e) {
      throw (IOException) damaged().initCause(e);
    }
    return new Contents(copy.orElseThrow(this::damaged), length, commands, current);
  }

  private void readSealed() throws IOException {
    long sealed =
        JournalFile.sealed(in.readNBytes(JournalFile.SEAL_BYTES)).orElseThrow(this::damaged);
    StoreCopy start = new StoreCopy(Position.getDefaultInstance(), readImage());
    while (ChecksummedFrames.read(in) instanceof ChecksummedFrames.Read.Whole(ByteString content)) {
      start = apply(start, JournalRecord.parseFrom(content));
    }
    if (length < sealed) {
      throw damaged();
    }
  }

  private Store readImage() throws IOException {
    StoreImageReader image = StoreImageReader.START;
    while (!image.whole()) {
      if (!(ChecksummedFrames.read(in)
          instanceof ChecksummedFrames.Read.Whole(ByteString content))) {
        throw damaged();
      }
      ImagePart part = ImagePart.parseFrom(content);
      if (!image.expects(part)) {
        throw damaged();
      }
      image = image.plus(part);
      length = in.getCount();
    }
    return image.store().orElseThrow();
  }

  /** Reads format 1. Each frame was synced at once, so only the last may be half written. */
  private void readFormat1() throws IOException {
    ChecksummedFrames.Read frame = ChecksummedFrames.read(in);
    for (;
        frame instanceof ChecksummedFrames.Read.Whole(ByteString content);
        frame = ChecksummedFrames.read(in)) {
      for (JournalRecord record : JournalFrame.parseFrom(content).getRecordsList()) {
        StoreCopy _ = apply(copy.orElse(StoreCopy.EMPTY), record);
      }
    }
    boolean torn =
        switch (frame) {
          case ChecksummedFrames.Read.BadContent _ -> in.read() < 0;
          case ChecksummedFrames.Read.BadHead _ -> endsWithZeros();
          case ChecksummedFrames.Read.Cut _, ChecksummedFrames.Read.Whole _ -> true;
        };
    if (!torn) {
      throw damaged();
    }
  }

  private boolean endsWithZeros() throws IOException {
    try (InputStream rest = new BufferedInputStream(Files.newInputStream(file))) {
      rest.skipNBytes(length);
      int next = rest.read();
      while (next == 0) {
        next = rest.read();
      }
      return next < 0;
    }
  }

  private StoreCopy apply(StoreCopy before, JournalRecord record) {
    StoreCopy after = before.after(record, (_, _) -> {});
    copy = Optional.of(after);
    commands += record.getEntry().getCommandsCount();
    length = in.getCount();
    return after;
  }

  private StoreJournal.Damaged damaged() {
    return new StoreJournal.Damaged(file, length, copy);
  }
}
