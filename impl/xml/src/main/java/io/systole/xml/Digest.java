package io.systole.xml;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A 128-bit hash (from SHA-256) of an element and its descendants. Equal digests mean equal
 * elements. The order of children affects the hash. The hash ignores the order of attributes, and
 * white space outside of text.
 */
public record Digest(long high, long low) {

  private static final HashFunction SHA_256 = Hashing.sha256();

  static Digest of(Element element) {
    DigestInput input = new DigestInput();
    input.put(element.name());
    String[] names = element.attributeNames();
    Arrays.sort(names);
    input.put(names.length);
    for (String name : names) {
      input.put(name);
      input.put(element.attribute(name, ""));
    }
    input.put(element.text());
    input.put(element.children().size());
    if (element.children().size() > MerkleTreeOfChildren.FEW) {
      input.put(element.many().digest());
    } else {
      element.children().forEach(child -> input.put(child.digest()));
    }
    return input.digest();
  }

  /** The digest of bytes, for data that is stored or sent as a whole. */
  public static Digest of(byte[] bytes) {
    return of(bytes, bytes.length);
  }

  static Digest of(byte[] bytes, int length) {
    ByteBuffer hash = ByteBuffer.wrap(SHA_256.hashBytes(bytes, 0, length).asBytes());
    return new Digest(hash.getLong(0), hash.getLong(Long.BYTES));
  }

  /** Parses the output of {@link #toString}. */
  public static Optional<Digest> parse(String text) {
    if (text.length() != 32 || !text.chars().allMatch(HexFormat::isHexDigit)) {
      return Optional.empty();
    }
    return Optional.of(
        new Digest(
            HexFormat.fromHexDigitsToLong(text, 0, 16),
            HexFormat.fromHexDigitsToLong(text, 16, 32)));
  }

  /** 32 hexadecimal digits. */
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(high) + hex.toHexDigits(low);
  }
}
