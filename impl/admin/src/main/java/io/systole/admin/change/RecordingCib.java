package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.CibQuery;
import io.systole.cib.edit.EditResult;
import io.systole.cib.schema.SchemaGuard;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A copy of a CIB that accepts changes by the cluster's rules, and records them as steps. */
final class RecordingCib implements CibAccess {

  record Recorded(ChangeStep step, List<Element> edits, Element cib) {}

  private final boolean live;
  private final List<Recorded> recorded = new ArrayList<>();
  private Cib cib;
  private boolean partial;

  RecordingCib(Element original, boolean live) throws AdminException {
    this.live = live;
    try {
      this.cib = Cib.of(original);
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
    record(new ChangeStep.Edit(change), change.children());
    return Element.of("changed", "version", cib.version().toString());
  }

  @Override
  public void modify(String section, Element fragment) throws AdminException {
    record(
        new ChangeStep.Merge(section, fragment),
        List.of(Element.of("modify", "section", section, "create", "true").plus(fragment)));
  }

  @Override
  public void setTransient(String node, String name, Optional<String> value) throws AdminException {
    record(
        new ChangeStep.Attribute(node, name, value),
        List.of(CibFragments.transientAttribute(root(), node, name, value)));
  }

  @Override
  public boolean isLive() {
    return live;
  }

  void record(ChangeStep step, List<Element> edits) throws AdminException {
    try {
      if (!edits.isEmpty()) {
        CibChange change = CibEditCodec.readChange(Element.of("change").withChildren(edits));
        EditResult result = SchemaGuard.judged(cib, change.applyTo(cib));
        cib =
            accepted(
                partial && result instanceof EditResult.Refused
                    ? CibEdits.applyToPart(cib, change.edits())
                    : result);
      }
    } catch (CibException e) {
      throw unreadable(e);
    }
    recorded.add(new Recorded(step, edits, root()));
  }

  /** Relaxes the checks of edits. Valid edits can look invalid if parts of the CIB are hidden. */
  void leaveValidationToCluster() {
    partial = true;
  }

  boolean isPartial() {
    return partial;
  }

  Element root() {
    return cib.root();
  }

  List<Recorded> recorded() {
    return List.copyOf(recorded);
  }

  List<Element> edits() {
    return recorded.stream().flatMap(one -> one.edits().stream()).toList();
  }

  private static Cib accepted(EditResult result) throws AdminException {
    return switch (result) {
      case EditResult.Refused refused ->
          throw new AdminException(
              CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
      case EditResult.Applied applied -> applied.cib();
    };
  }

  private static AdminException unreadable(CibException cause) {
    return new AdminException(Kind.DATA, String.valueOf(cause.getMessage()), "");
  }
}
