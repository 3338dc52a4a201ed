package io.systole.cib.edit;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.AclMask;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Applies the edits of a user whom access control lists restrict. The edits are made on a masked
 * copy of the CIB, in which unreadable elements have only their name and id. They are then carried
 * over to the real CIB. So the reply to the user never depends on a hidden value.
 */
final class AclRestrictedEdits {

  /** An XML attribute that marks the elements an edit writes. No real element has it. */
  private static final String MARK = "systole-written";

  private final Acl acl;
  private final ImmutableList<CibEdit> edits;

  AclRestrictedEdits(Acl acl, ImmutableList<CibEdit> edits) {
    this.acl = acl;
    this.edits = edits;
  }

  EditResult applyTo(Cib cib) {
    EditResult result = CibEdits.apply(cib, edits, this::edited);
    return switch (result) {
      case EditResult.Applied applied ->
          acl.forbidden(cib.root(), applied.cib().root()).isPresent() ? refused(cib) : applied;
      case EditResult.Refused _ -> refused(cib);
    };
  }

  private Element edited(Element root, ImmutableList<CibEdit> asked)
      throws EditRefused, CibException {
    AclMask mask = acl.mask(root);
    CibVersion version = CibVersion.of(root);
    Element copy = version.writtenTo(mask.copy());
    Element changed = CibEdits.edited(copy, asked);
    if (mask.carriedOver(plain(mask, allWritten(copy))).isEmpty()) {
      throw denied();
    }
    // The edits may have set a new CIB version. Acl.forbidden later checks the right to do so.
    return CibVersion.of(changed)
        .writtenTo(mask.carriedOver(plain(mask, changed)).orElseThrow(AclRestrictedEdits::denied));
  }

  private static Element plain(AclMask mask, Element changed) {
    Element plain = changed;
    for (String name : CibEdits.VERSION) {
      Optional<String> old = mask.copy().attribute(name);
      plain = old.isPresent() ? plain.with(name, old.get()) : plain.without(name);
    }
    return plain;
  }

  /**
   * Applies the edits, and adds a dummy XML attribute to each element that they write. The
   * permission check only looks at differences, so it would miss a write of an unchanged value.
   */
  private Element allWritten(Element copy) throws CibException {
    try {
      return CibEdits.edited(
          copy,
          edits.stream().map(AclRestrictedEdits::marked).collect(ImmutableList.toImmutableList()));
    } catch (EditRefused e) {
      // A dummy attribute, added to make a write visible, can make a later patchset fail to apply.
      // Skip this extra permission check by returning the unedited CIB.
      return copy;
    }
  }

  private static CibEdit marked(CibEdit edit) {
    return switch (edit) {
      case CibEdit.Modify modify ->
          new CibEdit.Modify(modify.section(), marked(modify.fragment()), modify.create());
      case CibEdit.At at when at.way() == CibEdit.At.Way.MODIFY ->
          new CibEdit.At(
              at.path(), at.way(), at.element().map(AclRestrictedEdits::marked), at.all());
      case CibEdit.At _,
          CibEdit.Create _,
          CibEdit.Replace _,
          CibEdit.Delete _,
          CibEdit.Patch _,
          CibEdit.Erase _,
          CibEdit.Bump _ ->
          edit;
    };
  }

  /**
   * Adds a dummy attribute to a fragment's innermost element. The permission check looks for
   * differences, and now finds one even if the user's values are unchanged. A fragment that
   * branches is left alone: it may just repeat elements that the user can only read.
   */
  private static Element marked(Element fragment) {
    return switch (fragment.children().size()) {
      case 0 -> fragment.with(MARK, "");
      case 1 -> fragment.withChild(0, marked(fragment.children().getFirst()));
      default -> fragment;
    };
  }

  /** Explains why the edits are refused. Uses only the visible CIB, to reveal nothing hidden. */
  private EditResult.Refused refused(Cib cib) {
    return acl.seen(cib)
        .map(seen -> CibEdits.apply(seen, edits))
        .flatMap(AclRestrictedEdits::refusal)
        .orElseGet(() -> denied().result());
  }

  private static Optional<EditResult.Refused> refusal(EditResult result) {
    return result instanceof EditResult.Refused refused ? Optional.of(refused) : Optional.empty();
  }

  private static EditRefused denied() {
    return new EditRefused(
        EditRefusalReason.DENIED,
        "you may not change all that the change touches",
        "ask an administrator for the right (section acls)");
  }
}
