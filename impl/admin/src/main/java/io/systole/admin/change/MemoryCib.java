package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.CibCodes;
import io.systole.cib.Cib;
import io.systole.cib.CibEditCodec;
import io.systole.cib.CibException;
import io.systole.cib.CibQuery;
import io.systole.cib.EditResult;
import io.systole.cib.schema.SchemaGuard;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.util.ArrayList;
import java.util.List;

/** A copy of a CIB that takes the changes of a preview by the cluster's rules. */
final class MemoryCib implements CibAccess {

  private final boolean live;
  private final List<Element> edits = new ArrayList<>();
  private Cib cib;

  MemoryCib(Target original) throws AdminException {
    this.live = original.access().isLive();
    try {
      this.cib = Cib.of(original.cib());
    } catch (CibException e) {
      throw unreadable(e);
    }
  }

  @Override
  public Element query(Element query) throws AdminException {
    try {
      return CibQuery.answer(cib, query, XmlLimits.FILE);
    } catch (CibException e) {
      throw unreadable(e);
    }
  }

  @Override
  public Element change(Element change) throws AdminException {
    try {
      cib =
          switch (SchemaGuard.judged(cib, CibEditCodec.readChange(change).applyTo(cib))) {
            case EditResult.Refused refused ->
                throw new AdminException(
                    CibCodes.kind(refused.fault()), refused.reason(), refused.remedy());
            case EditResult.Applied applied -> applied.cib();
          };
    } catch (CibException e) {
      throw unreadable(e);
    }
    edits.addAll(change.children());
    return Element.of("changed", "version", cib.version().toString());
  }

  @Override
  public boolean isLive() {
    return live;
  }

  Element root() {
    return cib.root();
  }

  /** All edits so far. */
  List<Element> edits() {
    return List.copyOf(edits);
  }

  private static AdminException unreadable(CibException cause) {
    return new AdminException(Kind.DATA, String.valueOf(cause.getMessage()), "");
  }
}
