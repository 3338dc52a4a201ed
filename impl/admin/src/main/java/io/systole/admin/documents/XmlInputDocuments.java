package io.systole.admin.documents;

import com.google.common.hash.Hashing;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads the XML documents that are passed to a command, and computes their digests. */
public final class XmlInputDocuments {

  private XmlInputDocuments() {}

  /** Reads a file, or standard input where {@code file} is {@code -}. */
  public static Element read(String file) throws AdminException {
    return read(file, false);
  }

  public static Element readCommented(String file) throws AdminException {
    return read(file, true);
  }

  private static Element read(String file, boolean comments) throws AdminException {
    try (InputStream in = InputFiles.open(file)) {
      return comments ? Xml.parseCommented(in, XmlLimits.FILE) : Xml.parse(in, XmlLimits.FILE);
    } catch (XmlException e) {
      throw malformed(file.equals("-") ? "standard input" : file, e);
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT,
          "cannot read " + file + ": " + InputFiles.reason(e),
          "Name a file that can be read.");
    }
  }

  /** Parses a document that is given on the command line. */
  public static Element parse(String text) throws AdminException {
    return withoutComments(parseCommented(text));
  }

  public static Element parseCommented(String text) throws AdminException {
    try {
      return Xml.parseCommented(
          new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), XmlLimits.FILE);
    } catch (XmlException | IOException e) {
      throw malformed("the document", e);
    }
  }

  public static Element withoutComments(Element element) {
    return element.descendants().noneMatch(each -> each.is(Xml.COMMENT))
        ? element
        : element.withChildren(
            element.children().stream()
                .filter(child -> !child.is(Xml.COMMENT))
                .map(XmlInputDocuments::withoutComments)
                .toList());
  }

  /** A document's digest as patchsets carry it. The last writer and write time are ignored. */
  public static String digest(Element document) {
    return md5(
        Xml.write(document)
            .replaceAll(
                " (crm-debug-origin|cib-last-written|update-(origin|client|user))=\"[^\"]*\"", ""));
  }

  /** The MD5 sum of a text, as Pacemaker uses it to identify documents. It is not for security. */
  @SuppressWarnings("deprecation")
  public static String md5(String text) {
    return Hashing.md5().hashString(text, StandardCharsets.UTF_8).toString();
  }

  private static AdminException malformed(String what, Exception e) {
    return new AdminException(Kind.DATA, what + ": " + e.getMessage(), "Nothing was changed.");
  }
}
