package io.systole.tools.cib;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibQuery;
import io.systole.tools.ExitCode;
import io.systole.tools.InputFiles;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;

/** A CIB that another command writes into this one. It can be read, and not changed. */
final class PipedCib implements CibAccess {

  private final Cib cib;

  PipedCib() throws ToolException {
    try {
      cib = Cib.of(InputFiles.document("-"));
    } catch (XmlException | CibException e) {
      throw new ToolException(
          ExitCode.DATA, "standard input is no CIB: " + e.getMessage(), "Mend it first.");
    } catch (IOException e) {
      throw new ToolException(ExitCode.NO_INPUT, "standard input can't be read: " + e, "");
    }
  }

  @Override
  public Element query(Element query) throws ToolException {
    try {
      return CibQuery.answer(cib, query, XmlLimits.FILE);
    } catch (CibException e) {
      throw new ToolException(ExitCode.DATA, e.getMessage(), "");
    }
  }

  @Override
  public Element change(Element change) throws ToolException {
    throw ToolException.usage(
        "a CIB from standard input can't be changed", "Name a file by CIB_file.");
  }
}
