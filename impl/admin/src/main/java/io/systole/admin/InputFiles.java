package io.systole.admin;

import io.systole.admin.AdminException.Kind;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/** Reads input files. Compression is recognized by the content, not by the file's name. */
public final class InputFiles {

  private InputFiles() {}

  /** Opens a file, or standard input where the name is {@code -}. */
  public static InputStream open(String name) throws IOException {
    InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name));
    try {
      return unpacked(new PushbackInputStream(in, 3));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Reads the document in a file, or on standard input where the name is {@code -}. */
  public static Element document(String name) throws IOException, XmlException {
    try (InputStream in = open(name)) {
      return Xml.parse(in, XmlLimits.FILE);
    }
  }

  /** The reason why a file can't be read, as text for the user. */
  public static String reason(IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no such file";
      case AccessDeniedException _ -> "permission denied";
      default -> Objects.requireNonNullElse(failure.getMessage(), "it ends too early");
    };
  }

  /** Reads a file. Stops one byte past the size limit, so callers can detect oversized files. */
  public static byte[] bytes(String name) throws AdminException {
    try (InputStream in = open(name)) {
      return in.readNBytes(XmlLimits.FILE.maxBytes() + 1);
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT,
          "cannot read " + name + ": " + reason(e),
          "Name a file, or - to read input.");
    }
  }

  /** Decodes UTF-8, or UTF-16 with a byte order mark. */
  public static String text(byte[] bytes) throws AdminException {
    boolean wide =
        HexFormat.of().formatHex(bytes, 0, Math.min(2, bytes.length)).matches("fffe|feff");
    try {
      String text =
          (wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
              .newDecoder()
              .decode(ByteBuffer.wrap(bytes))
              .toString();
      if (text.indexOf(0) < 0) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
      }
    } catch (CharacterCodingException e) {
      throw new AdminException(Kind.DATA, "the encoding is not UTF-8", "Save the file as UTF-8.");
    }
    throw new AdminException(
        Kind.DATA, "it has zero bytes, so its encoding is not UTF-8", "Save the file as UTF-8.");
  }

  private static InputStream unpacked(PushbackInputStream in) throws IOException {
    byte[] first = in.readNBytes(3);
    in.unread(first);
    return switch (HexFormat.of().formatHex(first)) {
      case "1f8b08" -> new GZIPInputStream(in);
      case "425a68" -> new BZip2CompressorInputStream(new BufferedInputStream(in), true);
      default -> in;
    };
  }
}
