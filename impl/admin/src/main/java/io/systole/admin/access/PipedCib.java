package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibQuery;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;

/** A read-only CIB from standard input. */
public final class PipedCib implements CibAccess {

  private final Cib cib;

  public PipedCib() throws AdminException {
    try {
      cib = Cib.of(InputFiles.document("-"));
    } catch (XmlException | CibException e) {
      throw new AdminException(
          Kind.DATA, "standard input is no CIB: " + e.getMessage(), "Mend it first.");
    } catch (IOException e) {
      throw new AdminException(Kind.NO_INPUT, "standard input can't be read: " + e, "");
    }
  }

  @Override
  public Element query(Element query) throws AdminException {
    try {
      return CibQuery.answer(cib, query, XmlLimits.FILE);
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "");
    }
  }

  @Override
  public Element change(Element change) throws AdminException {
    throw AdminException.usage(
        "a CIB from standard input can't be changed", "Name a file by CIB_file.");
  }
}
