package io.systole.cib.store;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.cib.lineage.Lineage;
import io.systole.cib.lineage.LineageCodec;
import io.systole.cib.lineage.StoredCib;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads and writes the file of a stored CIB. The file has a {@code <stored-cib>} element with the
 * {@code <cib>} inside. The last line is an XML comment with the digest of all preceding bytes. So
 * digest and content are always replaced together.
 *
 * <p>Format 2 adds the CIB's {@code Lineage}, and is used only if the CIB has one. The lineage is
 * an XML attribute, because readers of format 1 reject a second child element as damage.
 */
final class StoredCibFormat {

  private static final String ROOT = "stored-cib";
  private static final String TRAILER_START = "<!-- digest ";
  private static final String TRAILER_END = " -->\n";
  private static final int TRAILER_LENGTH = TRAILER_START.length() + 32 + TRAILER_END.length();

  private StoredCibFormat() {}

  static byte[] write(StoredCib stored) {
    Element.Builder root = Element.builder(ROOT);
    EpochCodec.write(stored.term(), "term", "term-coordinator", root);
    EpochCodec.write(stored.seen(), "seen", "seen-coordinator", root);
    stored
        .lineage()
        .ifPresent(lineage ->
            root.attribute("format", "2")
                .attribute("lineage", Xml.write(LineageCodec.write(lineage))));
    String document = Xml.writeIndented(root.child(stored.cib().root()).build());
    byte[] content = document.getBytes(StandardCharsets.UTF_8);
    byte[] trailer = trailer(content);
    byte[] file = Arrays.copyOf(content, content.length + trailer.length);
    System.arraycopy(trailer, 0, file, content.length, trailer.length);
    return file;
  }

  static StoredCib read(byte[] file) throws CibException {
    int end = file.length - TRAILER_LENGTH;
    if (end < 0) {
      throw new CibException(0, "it has only " + file.length + " bytes, so its end is missing");
    }
    byte[] content = Arrays.copyOf(file, end);
    if (!Arrays.equals(trailer(content), Arrays.copyOfRange(file, end, file.length))) {
      throw new CibException(0, "its content does not have the digest that stands at its end");
    }
    try {
      Element root = Xml.parse(content, XmlLimits.FILE);
      if (!root.is(ROOT) || root.children().size() != 1) {
        throw new CibException(root.line(), "it does not hold one CIB in <" + ROOT + ">");
      }
      return new StoredCib(
          Cib.of(root.children().getFirst()),
          EpochCodec.read(root, "term", "term-coordinator"),
          EpochCodec.read(root, "seen", "seen-coordinator"),
          lineage(root));
    } catch (XmlException e) {
      throw new CibException(0, "it is not well-formed: " + e.getMessage());
    }
  }

  private static Optional<Lineage> lineage(Element root) throws CibException, XmlException {
    byte[] text = root.attribute("lineage", "").getBytes(StandardCharsets.UTF_8);
    return text.length == 0
        ? Optional.empty()
        : Optional.of(LineageCodec.read(Xml.parse(text, XmlLimits.FILE)));
  }

  private static byte[] trailer(byte[] content) {
    return (TRAILER_START + Digest.of(content) + TRAILER_END).getBytes(StandardCharsets.UTF_8);
  }
}
