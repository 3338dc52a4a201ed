package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibException;
import io.systole.cib.Finding;
import io.systole.cib.xpath.CibXPath;
import io.systole.cib.xpath.XPathBudget;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** Applies an edit to the elements that an XPath matches. */
final class XPathEditor {

  private XPathEditor() {}

  static Element apply(Element root, CibEdit.At at, XPathBudget budget) throws EditRefused {
    ImmutableList<CibXPath.Match> matches = matches(root, at.path(), budget);
    if (at.way() == CibEdit.At.Way.DELETE) {
      return deleted(root, at.all() ? matches : matches.subList(0, Math.min(1, matches.size())));
    }
    if (matches.isEmpty()) {
      throw new EditRefused(
          EditRefusalReason.MISSING,
          lenientFormat("the path '%s' leads to nothing", at.path()),
          "query with the path to see what it leads to");
    }
    CibXPath.Match first = matches.getFirst();
    return changed(root, first.indexes(), edited(first.element(), at));
  }

  private static ImmutableList<CibXPath.Match> matches(
      Element root, String path, XPathBudget budget) throws EditRefused {
    try {
      return CibXPath.parse(path).matches(root, budget);
    } catch (CibException e) {
      throw new EditRefused(EditRefusalReason.NONSENSE, e.getMessage(), "correct the path");
    }
  }

  private static Element edited(Element there, CibEdit.At at) throws EditRefused {
    Element element =
        at.element()
            .orElseThrow(() ->
                new EditRefused(
                    EditRefusalReason.NONSENSE,
                    lenientFormat("no element is given for '%s'", at.path()),
                    "give the element"));
    return switch (at.way()) {
      case CREATE -> {
        boolean taken =
            !element.id().isEmpty()
                && there.children().stream()
                    .anyMatch(c -> c.is(element.name()) && c.id().equals(element.id()));
        if (taken) {
          throw new EditRefused(
              EditRefusalReason.EXISTS,
              lenientFormat(
                  "%s is in %s already", Finding.describe(element), Finding.describe(there)),
              "choose another id, or modify or replace what is there");
        }
        yield there.plus(element);
      }
      case MODIFY -> {
        if (!element.is(there.name())) {
          throw new EditRefused(
              EditRefusalReason.NONSENSE,
              lenientFormat(
                  "<%s> can't be merged into %s", element.name(), Finding.describe(there)),
              "give an element of the same name");
        }
        yield CibEditor.merge(there, element, true);
      }
      case REPLACE -> element;
      case DELETE -> there;
    };
  }

  private static Element changed(Element here, List<Integer> indexes, Element replacement) {
    if (indexes.isEmpty()) {
      return replacement;
    }
    int index = indexes.getFirst();
    Element child = here.children().get(index);
    Element swapped = changed(child, indexes.subList(1, indexes.size()), replacement);
    return CibTree.same(swapped, child) ? here : here.withChild(index, swapped);
  }

  private static Element deleted(Element root, List<CibXPath.Match> matches) throws EditRefused {
    if (matches.isEmpty()) {
      return root;
    }
    if (matches.getFirst().indexes().isEmpty()) {
      throw new EditRefused(
          EditRefusalReason.NONSENSE, "the CIB itself can't be deleted", "erase it instead");
    }
    return without(root, matches, 0);
  }

  /**
   * Removes the matched elements from {@code here} in one pass.
   *
   * @param matches the matches below {@code here}, in document order, so that an element comes
   *     before its descendants
   * @param depth how many levels {@code here} is below the root
   */
  private static Element without(Element here, List<CibXPath.Match> matches, int depth) {
    List<Element> kept = new ArrayList<>();
    int next = 0;
    for (int i = 0; i < here.children().size(); i++) {
      int first = next;
      while (next < matches.size() && matches.get(next).indexes().get(depth) == i) {
        next++;
      }
      Element child = here.children().get(i);
      if (first == next) {
        kept.add(child);
      } else if (matches.get(first).indexes().size() > depth + 1) {
        kept.add(without(child, matches.subList(first, next), depth + 1));
      }
    }
    return here.withChildren(kept);
  }
}
