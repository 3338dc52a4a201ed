package io.systole.admin.plan;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.Cib;
import io.systole.cib.CibEdit;
import io.systole.cib.CibEditCodec;
import io.systole.cib.CibEdits;
import io.systole.cib.CibException;
import io.systole.cib.EditResult;
import io.systole.xml.Element;

/** Applies a change to a copy of a CIB. */
public final class ProposedChange {

  private ProposedChange() {}

  /**
   * The CIB with the change.
   *
   * @param change a whole CIB, a {@code <change>}, or an element that is merged into the section
   * @param file names the change in errors
   */
  public static Element applied(Element cib, Element change, String section, String file)
      throws AdminException {
    try {
      EditResult result = CibEdits.apply(Cib.of(cib), edits(change, section));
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

  private static ImmutableList<CibEdit> edits(Element change, String section) throws CibException {
    if (change.is(CibEditCodec.CHANGE)) {
      return CibEditCodec.readChange(change).edits();
    }
    return change.is("cib")
        ? ImmutableList.of(new CibEdit.Replace("", change))
        : ImmutableList.of(new CibEdit.Modify(section, change, true));
  }
}
