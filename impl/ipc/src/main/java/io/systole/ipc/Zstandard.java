package io.systole.ipc;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdDictCompress;
import com.github.luben.zstd.ZstdDictDecompress;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import io.systole.posix.ZstdLibrary;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Compresses messages with Zstandard. A dictionary of Systole's common words lets even short
 * messages shrink. Two builds with different dictionaries exchange uncompressed messages, because
 * the codec's name includes the dictionary's id. Safe to use from any thread.
 */
public final class Zstandard {

  /** Shorter payloads stay plain, since compressing them costs more than it saves. */
  public static final int LEAST_BYTES = 256;

  /** The compression level. Higher levels gain little on our messages, and are much slower. */
  public static final int LEVEL = 3;

  private static final String DICTIONARY = "words.zdict";
  private static final int MAGIC = 0xFD2FB528;

  /** Frames up to this size are decompressed in one call, which is quicker than streaming. */
  private static final int SMALL_BYTES = 64 << 10;

  /** Limits the decompression window of a frame to 8 MB. */
  private static final int MAX_WINDOW_LOG = 23;

  /** The codec is loaded at first use, so a process without compression never loads it. */
  private static final Supplier<Zstandard> SHARED = Suppliers.memoize(Zstandard::load);

  static {
    ZstdLibrary.locate();
  }

  private final int id;
  private final ZstdDictCompress packing;
  private final ZstdDictDecompress unpacking;

  private Zstandard(byte[] dictionary) {
    this.id = Math.toIntExact(Zstd.getDictIdFromDict(dictionary));
    this.packing = new ZstdDictCompress(dictionary, LEVEL);
    this.unpacking = new ZstdDictDecompress(dictionary);
  }

  /** The codec with this build's dictionary. */
  public static Zstandard shared() {
    return SHARED.get();
  }

  /** Creates a codec that uses the given dictionary, such as one from {@code zstd --train}. */
  public static Zstandard with(byte[] dictionary) {
    return new Zstandard(dictionary);
  }

  /** The name by which client and server negotiate this codec. It has the dictionary's id. */
  public String name() {
    return "zstd-" + Integer.toHexString(id);
  }

  public byte[] pack(byte[] plain) {
    try (ZstdCompressCtx context = new ZstdCompressCtx()) {
      return context.loadDict(packing).compress(plain);
    }
  }

  /**
   * Decompresses a payload. A large payload is streamed, so a false declared size wastes no memory.
   *
   * @throws IOException if the input is not Zstandard data made with this codec's dictionary
   */
  public InputStream unpack(byte[] packed) throws IOException {
    if (!isFrame(packed)) {
      throw new IOException("a payload is no Zstandard frame");
    }
    long dictionary = Zstd.getDictIdFromFrame(packed);
    if (dictionary != id) {
      throw new IOException(
          "a payload needs the dictionary "
              + Long.toHexString(dictionary)
              + ", and this is "
              + Integer.toHexString(id));
    }
    long size = Zstd.getFrameContentSize(packed);
    return size > 0 && size <= SMALL_BYTES
        ? new ByteArrayInputStream(unpackedAtOnce(packed, Math.toIntExact(size)))
        : stream(packed);
  }

  private byte[] unpackedAtOnce(byte[] packed, int size) throws IOException {
    try (ZstdDecompressCtx context = new ZstdDecompressCtx()) {
      return context.loadDict(unpacking).decompress(packed, size);
    } catch (ZstdException e) {
      throw new IOException("a Zstandard frame is damaged: " + e.getMessage(), e);
    }
  }

  private InputStream stream(byte[] packed) throws IOException {
    return new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(packed))
        .setDict(unpacking)
        .setLongMax(MAX_WINDOW_LOG);
  }

  private static boolean isFrame(byte[] packed) {
    return packed.length > 4
        && ((packed[3] & 0xFF) << 24
                | (packed[2] & 0xFF) << 16
                | (packed[1] & 0xFF) << 8
                | (packed[0] & 0xFF))
            == MAGIC;
  }

  private static Zstandard load() {
    try (InputStream in = Zstandard.class.getResourceAsStream(DICTIONARY)) {
      if (in == null) {
        throw new IllegalStateException("this build lacks the dictionary " + DICTIONARY);
      }
      return new Zstandard(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("the dictionary " + DICTIONARY + " can't be read", e);
    }
  }
}
