package io.systole.admin.plan;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;

/** Applies a change to a copy of a CIB. */
public final class ProposedChange {

  private ProposedChange() {}

  /** The CIB with the change applied. {@code file} names the change in error messages. */
  public static Element applied(Element cib, Element change, String file) throws AdminException {
    try {
      EditResult result = CibEdits.apply(Cib.of(cib), CibEditCodec.readChange(change).edits());
      return switch (result) {
        case EditResult.Applied applied -> applied.cib().root();
        case EditResult.Refused refused ->
            throw new AdminException(
                Kind.DATA,
                "the change in '" + file + "' would be refused: " + refused.reason(),
                refused.remedy());
      };
    } catch (CibException e) {
      throw new AdminException(
          Kind.DATA, "'" + file + "' is no change: " + e.getMessage(), "Correct the document.");
    }
  }

  /**
   * Wraps XML in a {@code <change>}, unless it already is one. A {@code <cib>} replaces the whole
   * CIB, and any other element is merged into the section.
   */
  public static Element of(Element given, String section) {
    return given.is(CibEditCodec.CHANGE)
        ? given
        : CibEditCodec.write(
            CibChange.of(
                given.is("cib")
                    ? new CibEdit.Replace("", given)
                    : new CibEdit.Modify(section, given, true)));
  }
}
