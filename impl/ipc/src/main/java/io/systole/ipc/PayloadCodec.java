package io.systole.ipc;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The encoding of a connection's messages. Client and server agree on it when connecting. */
enum PayloadCodec {
  /** XML in UTF-8. */
  NONE(0),
  /** XML compressed by {@link Zstandard}, or plain XML where compression would not pay. */
  ZSTANDARD(1);

  private static final String NONE_NAME = "none";
  private static final String ZSTANDARD_PREFIX = "zstd-";

  private final int number;

  PayloadCodec(int number) {
    this.number = number;
  }

  /** The name by which client and server negotiate this codec. */
  String text() {
    return switch (this) {
      case NONE -> NONE_NAME;
      case ZSTANDARD -> Zstandard.shared().name();
    };
  }

  /** The names of the codecs that a client offers: this codec, then uncompressed XML. */
  String offer() {
    return switch (this) {
      case NONE -> NONE_NAME;
      case ZSTANDARD -> text() + " " + NONE_NAME;
    };
  }

  static Optional<PayloadCodec> choose(String offered) {
    for (String name : Splitter.on(' ').omitEmptyStrings().split(offered)) {
      Optional<PayloadCodec> known = of(name);
      if (known.isPresent()) {
        return known;
      }
    }
    return Optional.empty();
  }

  /** The codec with this name; empty if this build does not support that codec. */
  static Optional<PayloadCodec> of(String name) {
    if (name.startsWith(ZSTANDARD_PREFIX)) {
      return name.equals(ZSTANDARD.text()) ? Optional.of(ZSTANDARD) : Optional.empty();
    }
    return name.equals(NONE_NAME) ? Optional.of(NONE) : Optional.empty();
  }

  static ImmutableList<String> known() {
    return ImmutableList.of(NONE_NAME, ZSTANDARD.text());
  }

  /** Encodes a message as a frame, which consists of a length, a codec number and the payload. */
  ByteBuffer frame(Element message) {
    byte[] plain = Xml.write(message).getBytes(StandardCharsets.UTF_8);
    if (this == ZSTANDARD && plain.length >= Zstandard.LEAST_BYTES) {
      byte[] packed = Zstandard.shared().pack(plain);
      if (packed.length < plain.length) {
        return frame(ZSTANDARD, packed);
      }
    }
    return frame(NONE, plain);
  }

  private static ByteBuffer frame(PayloadCodec codec, byte[] payload) {
    return ByteBuffer.allocate(FrameReader.HEADER + payload.length)
        .putInt(payload.length + 1)
        .put((byte) codec.number)
        .put(payload)
        .flip();
  }

  /** Refuses a frame that uses another codec. Uncompressed frames are always allowed. */
  void refuseUnlessAgreed(int codec) throws IpcException {
    if (codec != NONE.number && codec != number) {
      throw IpcMessages.malformed("a frame has the codec " + codec + ", agreed was " + text());
    }
  }

  /**
   * Decodes a payload, given the codec number of its frame.
   *
   * @throws IpcException if that codec was not agreed on, or the payload is invalid
   */
  Element unpack(int codec, byte[] payload, XmlLimits limits) throws IpcException {
    refuseUnlessAgreed(codec);
    try {
      if (codec == NONE.number) {
        return Xml.parse(payload, limits);
      }
      try (InputStream plain = Zstandard.shared().unpack(payload)) {
        return Xml.parse(plain, limits);
      }
    } catch (XmlException | IOException e) {
      throw IpcMessages.malformed("a message is not accepted: " + e.getMessage());
    }
  }
}
