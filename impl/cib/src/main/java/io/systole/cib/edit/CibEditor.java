package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.math.LongMath;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.CibVersion;
import io.systole.cib.Finding;
import io.systole.cib.values.Values;
import io.systole.cib.xpath.XPathBudget;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Applies each kind of edit to the tree. {@link CibEdits} updates the version. */
final class CibEditor {

  private CibEditor() {}

  /** Applies one edit. All edits of a change share {@code budget}, which limits XPath work. */
  static Element apply(Element root, CibEdit edit, XPathBudget budget)
      throws EditRefused, CibException {
    CibSection section =
        CibSection.of(edit.section())
            .orElseThrow(() ->
                new EditRefused(
                    EditRefusalReason.NONSENSE,
                    "a CIB has no section '" + edit.section() + "'",
                    "name one of " + CibSection.known()));
    return switch (edit) {
      case CibEdit.Create create -> create(root, section, create.element());
      case CibEdit.Modify modify -> modify(root, section, modify);
      case CibEdit.Replace replace -> replace(root, section, replace.element());
      case CibEdit.Delete delete -> delete(root, section, delete.pattern());
      case CibEdit.At at -> XPathEditor.apply(root, at, budget);
      case CibEdit.Patch patch -> patch(root, patch.patchset());
      case CibEdit.Erase _ ->
          CibSection.CONFIGURATION.update(root, _ -> Element.of("configuration"));
      case CibEdit.Bump _ -> root;
    };
  }

  private static Element create(Element root, CibSection section, Element element)
      throws EditRefused {
    if (section == CibSection.WHOLE) {
      throw new EditRefused(
          EditRefusalReason.NONSENSE,
          lenientFormat("<%s> can't be created in the CIB as a whole", element.name()),
          "name a section to create it in: one of " + CibSection.known());
    }
    ImmutableList<Element> created =
        element.is(section.tag()) ? element.children() : ImmutableList.of(element);
    Element there = section.in(root);
    AddedChildren added = new AddedChildren();
    for (Element one : created) {
      if (isTaken(there, one) || (added.indexOf(one) >= 0 && isSingle(one))) {
        throw new EditRefused(
            EditRefusalReason.EXISTS,
            lenientFormat("%s is in <%s> already", Finding.describe(one), section.tag()),
            "choose another id, or modify or replace what is there");
      }
      added.add(one);
    }
    return section.update(root, added::behind);
  }

  private static boolean isTaken(Element there, Element created) {
    return isSingle(created) && CibTree.indexOf(there, created) >= 0;
  }

  /** Whether the element must be unique, because it has an id or is a section. */
  private static boolean isSingle(Element created) {
    return !created.id().isEmpty() || CibSection.of(created.name()).isPresent();
  }

  private static Element modify(Element root, CibSection section, CibEdit.Modify modify)
      throws EditRefused {
    Element fragment = modify.fragment();
    if (section == CibSection.WHOLE && fragment.is(Cib.ROOT)) {
      // Only the CIB manager raises epoch and num_updates, so ignore the fragment's values.
      Element asked = fragment.without("epoch").without("num_updates");
      return merge(root, asked, modify.create());
    }
    Element there = section.in(root);
    if (fragment.is(section.tag())) {
      Element merged = merge(there, fragment, modify.create());
      return section.update(root, _ -> merged);
    }
    int index = CibTree.indexOf(there, fragment);
    if (index >= 0) {
      Element old = there.children().get(index);
      Element merged = merge(old, fragment, modify.create());
      Element changed = CibTree.same(merged, old) ? there : there.withChild(index, merged);
      return section.update(root, _ -> changed);
    }
    Optional<Element> met = CibTree.find(there, fragment);
    if (met.isPresent()) {
      Element merged = merge(met.get(), fragment, modify.create());
      Element changed = CibTree.swap(there, met.get(), merged);
      return section.update(root, _ -> changed);
    }
    if (!modify.create() || section == CibSection.WHOLE) {
      throw CibTree.notThere(there, fragment);
    }
    return section.update(root, old -> old.plus(fragment));
  }

  static Element merge(Element there, Element fragment, boolean create) throws EditRefused {
    Element merged = there;
    for (Map.Entry<String, String> attribute : fragment.attributes().entrySet()) {
      merged =
          merged.with(
              attribute.getKey(),
              raised(
                  there.attribute(attribute.getKey()), attribute.getKey(), attribute.getValue()));
    }
    if (!fragment.text().isEmpty() && !fragment.text().equals(merged.text())) {
      merged = merged.toBuilder().text(fragment.text()).build();
    }
    return withMerged(merged, fragment, create);
  }

  /** Merges all children in one pass. Separate changes would copy the siblings each time. */
  private static Element withMerged(Element there, Element fragment, boolean create)
      throws EditRefused {
    SortedMap<Integer, Element> changed = new TreeMap<>();
    AddedChildren added = new AddedChildren();
    for (Element child : fragment.children()) {
      int index = CibTree.indexOf(there, child);
      int other = index >= 0 ? -1 : added.indexOf(child);
      if (index >= 0) {
        Element old = changed.getOrDefault(index, there.children().get(index));
        changed.put(index, merge(old, child, create));
      } else if (other >= 0) {
        added.set(other, merge(added.get(other), child, create));
      } else if (create) {
        added.add(child);
      } else {
        throw CibTree.notThere(there, child);
      }
    }
    return added.behind(CibTree.withAll(there, changed));
  }

  /** Evaluates increments: for an attribute "n", the value "n++" adds 1, and "n+=5" adds 5. */
  private static String raised(Optional<String> old, String name, String value) {
    if (!value.startsWith(name + "+")) {
      return value;
    }
    String by = value.substring(name.length());
    Optional<Long> step =
        by.equals("++")
            ? Optional.of(1L)
            : by.startsWith("+=") ? Values.strictNumber(by.substring(2)) : Optional.empty();
    long from = old.flatMap(Values::strictNumber).orElse(0L);
    return step.map(s -> Long.toString(LongMath.saturatedAdd(from, s))).orElse(value);
  }

  private static Element replace(Element root, CibSection section, Element element)
      throws EditRefused {
    if (section == CibSection.WHOLE && element.is(Cib.ROOT)) {
      Element status = CibSection.STATUS.in(root);
      return CibEdits.keepNotes(root, CibSection.STATUS.update(element, _ -> status));
    }
    if (element.is(section.tag())) {
      return section.update(root, _ -> element);
    }
    Element there = section.in(root);
    int index = CibTree.indexOf(there, element);
    if (index >= 0) {
      return section.update(root, _ -> there.withChild(index, element));
    }
    Element old = CibTree.find(there, element).orElseThrow(() -> CibTree.notThere(there, element));
    Element changed = CibTree.swap(there, old, element);
    return section.update(root, _ -> changed);
  }

  private static Element patch(Element root, Patchset patchset) throws EditRefused, CibException {
    patchset.refuseUnlessFor(CibVersion.of(root));
    return patchset.appliedTo(root);
  }

  private static Element delete(Element root, CibSection section, Element pattern) {
    return section.update(root, there -> CibTree.without(there, pattern));
  }
}
