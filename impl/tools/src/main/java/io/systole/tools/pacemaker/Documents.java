package io.systole.tools.pacemaker;

import io.systole.tools.ExitCode;
import io.systole.tools.InputFiles;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Documents that a command is given. */
final class Documents {

  private Documents() {}

  /** Reads a file, or standard input where {@code file} is {@code -}. */
  static Element read(String file) throws ToolException {
    try {
      return InputFiles.document(file);
    } catch (XmlException e) {
      throw malformed(file.equals("-") ? "standard input" : file, e);
    } catch (IOException e) {
      throw new ToolException(
          ExitCode.NO_INPUT,
          "cannot read " + file + ": " + InputFiles.reason(e),
          "Name a file that can be read.");
    }
  }

  /** Reads what stands on the command line. */
  static Element parse(String text) throws ToolException {
    try {
      return Xml.parse(text.getBytes(StandardCharsets.UTF_8), XmlLimits.FILE);
    } catch (XmlException e) {
      throw malformed("the document", e);
    }
  }

  /** A document as Pacemaker's commands print it: indented, and without a declaration. */
  static String text(Element element) {
    String whole = Xml.writeIndented(element);
    return whole.substring(whole.indexOf('\n') + 1);
  }

  private static ToolException malformed(String what, XmlException e) {
    return new ToolException(ExitCode.DATA, what + ": " + e.getMessage(), "Nothing was changed.");
  }
}
