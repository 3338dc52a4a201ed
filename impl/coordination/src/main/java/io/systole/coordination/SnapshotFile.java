package io.systole.coordination;

import com.google.common.collect.AbstractIterator;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;
import com.google.common.io.CountingInputStream;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreImageCursor;
import io.systole.coordination.store.StoreImageReader;
import io.systole.coordination.wire.StoreWire.ImageHead;
import io.systole.coordination.wire.StoreWire.ImagePart;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A saved store with its keys and leases, but no history. The file has a line that names the
 * format, the store's image as {@link ChecksummedFrames}, zeros up to a multiple of 512 bytes, and
 * the SHA-256 of all preceding bytes. {@code etcdctl snapshot save} needs the padding to recognise
 * the checksum.
 */
public final class SnapshotFile {
  private static final String NAME = "systole snapshot ";
  private static final ByteString FORMAT = ByteString.copyFromUtf8(NAME + "1\n");
  private static final int BLOCK_BYTES = 512;
  private static final int SUM_BYTES = 32;

  /** etcd's database files have this magic number after the 16-byte header of the first page. */
  private static final ByteString ETCD_MAGIC = ByteString.fromHex("edda0ced");

  private static final int START_BYTES = 16 + ETCD_MAGIC.size();

  private SnapshotFile() {}

  /**
   * The summary of a complete snapshot.
   *
   * @param bytes the size of the keys and leases, as it counts for the store's limit
   * @param sha256 the checksum at the end of the file
   */
  public record Summary(long revision, long keys, long bytes, long fileBytes, String sha256) {}

  /** Receives the encoded parts of the store image in a snapshot. */
  @FunctionalInterface
  public interface Parts<E extends Exception> {
    void take(byte[] part) throws E;
  }

  /** The file is not a valid snapshot. The message reads "is damaged", without the file name. */
  public static final class Unusable extends IOException {
    private static final long serialVersionUID = 1L;

    Unusable(String why) {
      super(why);
    }
  }

  /**
   * The bytes of the snapshot file in pieces of about 1 MiB, at most 2.5 MiB. Each piece is created
   * on demand, on any thread.
   */
  public static Iterator<ByteString> pieces(Store store) {
    Iterator<ImagePart> parts = StoreImageCursor.all(store.withoutHistory()).iterator();
    Hasher sum = Hashing.sha256().newHasher();
    return new AbstractIterator<>() {
      private long size;
      private boolean ended;

      @Override
      protected @Nullable ByteString computeNext() {
        if (ended) {
          return endOfData();
        }
        ByteString piece = ByteString.copyFrom(ChecksummedFrames.of(parts.next()));
        piece = size == 0 ? FORMAT.concat(piece) : piece;
        size += piece.size();
        ended = !parts.hasNext();
        piece = ended ? piece.concat(ByteString.copyFrom(new byte[padding(size)])) : piece;
        piece.asReadOnlyByteBufferList().forEach(sum::putBytes);
        return ended ? piece.concat(ByteString.copyFrom(sum.hash().asBytes())) : piece;
      }
    };
  }

  /**
   * Reads a whole snapshot. The returned store keeps the revision at which it was saved.
   *
   * @throws Unusable if the input is truncated, damaged, or not a snapshot of Systole
   */
  public static Store read(InputStream in) throws IOException {
    AtomicReference<StoreImageReader> reader = new AtomicReference<>(StoreImageReader.START);
    Parts<IOException> parts = part -> reader.set(reader.get().plus(ImagePart.parseFrom(part)));
    Summary _ = scan(in, parts);
    return reader.get().store().orElseThrow();
  }

  /** Whether the input begins like a snapshot of Systole or of etcd. */
  public static boolean isRecognised(InputStream in) throws IOException {
    ByteString start = ByteString.copyFrom(in.readNBytes(START_BYTES));
    return start.startsWith(ByteString.copyFromUtf8(NAME)) || isOfEtcd(start);
  }

  /**
   * Checks a snapshot, with one part in memory at a time. The parts passed to {@code parts} are
   * valid only if this method returns normally.
   *
   * @throws Unusable if the input is truncated, damaged, or not a snapshot of Systole
   */
  public static <E extends Exception> Summary scan(InputStream source, Parts<E> parts)
      throws IOException, E {
    InputStream buffered = new BufferedInputStream(source);
    checkFormat(buffered);
    HashingInputStream hashed = new HashingInputStream(Hashing.sha256(), buffered);
    CountingInputStream in = new CountingInputStream(hashed);
    byte[] _ = in.readNBytes(FORMAT.size());
    ImagePart part = part(in, 0);
    ImageHead head = part.getHead();
    parts.take(part.toByteArray());
    while (!part.getLast()) {
      part = part(in, part.getNumber() + 1);
      parts.take(part.toByteArray());
    }
    byte[] _ = in.readNBytes(padding(in.getCount()));
    byte[] sum = buffered.readNBytes(SUM_BYTES);
    if (sum.length < SUM_BYTES) {
      throw cut(in.getCount() + sum.length);
    }
    if (!MessageDigest.isEqual(sum, hashed.hash().asBytes()) || buffered.read() >= 0) {
      throw new Unusable("is damaged: its SHA-256 does not match; use another snapshot");
    }
    return new Summary(
        head.getRevision(),
        head.getKeys(),
        head.getBytes(),
        in.getCount() + SUM_BYTES,
        HexFormat.of().formatHex(sum));
  }

  private static void checkFormat(InputStream in) throws IOException {
    in.mark(START_BYTES);
    ByteString start = ByteString.copyFrom(in.readNBytes(START_BYTES));
    in.reset();
    if (start.startsWith(FORMAT)) {
      return;
    }
    if (FORMAT.startsWith(start)) {
      throw cut(start.size());
    }
    if (start.startsWith(ByteString.copyFromUtf8(NAME))) {
      throw new Unusable("is a snapshot of another format; install the version that wrote it");
    }
    throw new Unusable(
        isOfEtcd(start)
            ? "is a snapshot of etcd itself, whose format Systole does not read; restore it with"
                + " etcd, and copy the keys with etcdctl make-mirror"
            : "is not a snapshot of Systole's store");
  }

  private static boolean isOfEtcd(ByteString start) {
    return start.size() == START_BYTES && start.endsWith(ETCD_MAGIC);
  }

  private static ImagePart part(CountingInputStream in, long number) throws IOException {
    long at = in.getCount();
    ChecksummedFrames.Read frame = ChecksummedFrames.read(in);
    if (frame instanceof ChecksummedFrames.Read.Cut) {
      throw cut(in.getCount());
    }
    Unusable damaged = new Unusable("is damaged after byte " + at + "; use another snapshot");
    if (frame instanceof ChecksummedFrames.Read.Whole(ByteString content)) {
      try {
        ImagePart part = ImagePart.parseFrom(content);
        if (part.getNumber() == number && part.hasHead() == (number == 0)) {
          return part;
        }
      } catch (InvalidProtocolBufferException e) {
        damaged.initCause(e);
      }
    }
    throw damaged;
  }

  private static Unusable cut(long size) {
    return new Unusable("is cut off after " + size + " bytes; copy or save it again");
  }

  private static int padding(long size) {
    return Math.floorMod(-size, BLOCK_BYTES);
  }
}
