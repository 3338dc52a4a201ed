package io.systole.node.config;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Parses {@code systole.xml} in the encodings that editors write: UTF-8 with a byte order mark,
 * UTF-16, or the encoding that the first line declares. If parsing fails, it looks for a simple
 * cause to report, such as an empty file or a wrong encoding.
 */
final class ConfigurationDocument {

  /** The XML parser's limits. They are small, since people write {@code systole.xml} by hand. */
  private static final XmlLimits LIMITS = new XmlLimits(1 << 20, 8, 64, 10_000);

  /** The number of leading bytes that are searched for a declaration of the encoding. */
  private static final int DECLARATION = 200;

  private ConfigurationDocument() {}

  static Element parse(Path file) throws ConfigurationException {
    try (InputStream in = Files.newInputStream(file)) {
      return Xml.parse(in, LIMITS);
    } catch (NoSuchFileException e) {
      return DefaultConfiguration.inPlaceOf(file).orElseThrow(() -> missing(file));
    } catch (IOException e) {
      throw new ConfigurationException(file, 0, "can't be read: " + e);
    } catch (XmlException e) {
      throw new ConfigurationException(file, e.line(), cause(file, e));
    }
  }

  private static ConfigurationException missing(Path file) {
    return new ConfigurationException(
        file,
        0,
        "there is no such file; 'systole cluster setup' writes one"
            + " (see install.md in the documentation)");
  }

  private static String cause(Path file, XmlException fault) throws ConfigurationException {
    byte[] bytes = start(file);
    if (new String(bytes, StandardCharsets.ISO_8859_1).isBlank()) {
      return "the file is empty";
    }
    if (hasZeros(bytes)) {
      return "the file has zero bytes; if it is UTF-16, begin it with a byte order mark, or save it"
          + " as UTF-8";
    }
    if (!declaresEncoding(bytes) && !isUtf8(bytes)) {
      return lenientFormat(
          "the file is not UTF-8 (column %s: %s); save it as UTF-8, or name its encoding in the"
              + " first line, as in <?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>",
          fault.column(), fault.reason());
    }
    return "is not well-formed: " + fault.getMessage();
  }

  private static byte[] start(Path file) throws ConfigurationException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(LIMITS.maxBytes());
    } catch (IOException e) {
      throw new ConfigurationException(file, 0, "can't be read: " + e);
    }
  }

  private static boolean hasZeros(byte[] bytes) {
    for (byte b : bytes) {
      if (b == 0) {
        return true;
      }
    }
    return false;
  }

  private static boolean declaresEncoding(byte[] bytes) {
    int length = Math.min(bytes.length, DECLARATION);
    String first = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    return first.contains("<?xml") && first.contains("encoding");
  }

  private static boolean isUtf8(byte[] bytes) {
    try {
      var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }
}
