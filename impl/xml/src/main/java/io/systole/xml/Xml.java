package io.systole.xml;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.codehaus.stax2.XMLInputFactory2;
import org.jspecify.annotations.Nullable;

/** Reads and writes {@link Element} trees. Safe to use from any thread. */
public final class Xml {

  /** The name of a pseudo-element that is written as a comment. It is not a valid XML name. */
  public static final String COMMENT = "#comment";

  private static final XMLInputFactory FACTORY = factory();

  private Xml() {}

  public static Element parse(String document) throws XmlException {
    return parse(document.getBytes(StandardCharsets.UTF_8), XmlLimits.FILE);
  }

  /**
   * Parses one document from a stream, which is read to its end and not closed. The raw text is
   * never in memory all at once.
   *
   * @throws IOException if the stream can't be read
   */
  public static Element parse(InputStream document, XmlLimits limits)
      throws XmlException, IOException {
    return read(document, limits, false);
  }

  /** Parses a document from a stream, and keeps each comment as an element {@link #COMMENT}. */
  public static Element parseCommented(InputStream document, XmlLimits limits)
      throws XmlException, IOException {
    return read(document, limits, true);
  }

  private static Element read(InputStream document, XmlLimits limits, boolean comments)
      throws XmlException, IOException {
    SizeLimitedStream limited = new SizeLimitedStream(document, limits.maxBytes());
    XMLStreamReader reader = null;
    try {
      reader = FACTORY.createXMLStreamReader(limited);
      return new XmlParser(reader, limits).document(comments);
    } catch (XMLStreamException e) {
      if (limited.exceeded()) {
        throw tooLong(limits);
      }
      if (limited.failure().isPresent()) {
        throw limited.failure().get();
      }
      throw refused(e);
    } finally {
      close(reader);
    }
  }

  /**
   * Parses one document. Document types are refused, so no entity is ever expanded and nothing is
   * ever fetched.
   *
   * @throws XmlException if the document is not well-formed or exceeds {@code limits}
   */
  public static Element parse(byte[] document, XmlLimits limits) throws XmlException {
    if (document.length > limits.maxBytes()) {
      throw tooLong(limits);
    }
    try {
      return parse(new ByteArrayInputStream(document), limits);
    } catch (IOException e) {
      throw new IllegalStateException("reading an array has failed, which cannot be", e);
    }
  }

  private static XmlException tooLong(XmlLimits limits) {
    return new XmlException(
        1, 1, "the document has more than " + limits.maxBytes() + " bytes, the most allowed");
  }

  /** The tree on one line, without a declaration. */
  public static String write(Element root) {
    StringBuilder out = new StringBuilder();
    XmlWriter.compact(root, out);
    return out.toString();
  }

  /** Writes the tree on one line, in pieces, so that its whole text is never in memory. */
  public static void write(Element root, Writer out) throws IOException {
    XmlWriter.inPieces(root, out);
  }

  /** The tree with a declaration, one element per line, indented by two spaces. */
  public static String writeIndented(Element root) {
    StringBuilder out = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    XmlWriter.indented(root, 0, false, out);
    return out.toString();
  }

  /**
   * Writes a tree as Pacemaker does: indented, and without a declaration. Text that is itself an
   * XML document is put into a CDATA section.
   */
  public static String writeBare(Element root) {
    StringBuilder out = new StringBuilder();
    XmlWriter.indented(root, 0, true, out);
    return out.toString();
  }

  private static XMLInputFactory factory() {
    XMLInputFactory factory = new InputFactoryImpl();
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
    factory.setProperty(XMLInputFactory.IS_COALESCING, true);
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // Parse eagerly. A lazy parser finds errors in getters, which cannot throw checked exceptions.
    factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  private static XmlException refused(XMLStreamException e) {
    String message = e.getMessage() == null ? e.toString() : e.getMessage();
    int end = message.indexOf('\n');
    String reason = end < 0 ? message : message.substring(0, end);
    var at = e.getLocation();
    return at == null
        ? new XmlException(1, 1, reason)
        : new XmlException(at.getLineNumber(), at.getColumnNumber(), reason);
  }

  private static void close(@Nullable XMLStreamReader reader) throws XmlException {
    if (reader != null) {
      try {
        reader.close();
      } catch (XMLStreamException e) {
        throw refused(e);
      }
    }
  }
}
