package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Finding;
import io.systole.cib.NodeState;
import io.systole.cib.SpellingSuggestions;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Finds and replaces elements in an immutable tree. */
final class CibTree {

  private static final ImmutableSet<String> NOT_IN_HISTORY =
      ImmutableSet.of(
          NodeState.TAG,
          "lrm",
          NodeState.TRANSIENT,
          "intent",
          "intent_meta",
          "refusal",
          "claim",
          "duties",
          "duty");

  private CibTree() {}

  /**
   * Whether two elements are the same object, which shows that an edit left a subtree unchanged.
   * {@code equals} would work too, but would compute a digest for every intermediate tree.
   */
  @SuppressWarnings("ReferenceEquality")
  static boolean same(Element a, Element b) {
    return a == b;
  }

  static boolean meets(Element candidate, Element key) {
    return candidate.is(key.name()) && (key.id().isEmpty() || key.id().equals(candidate.id()));
  }

  static int indexOf(Element parent, Element key) {
    if (!key.id().isEmpty()) {
      return parent.indexOf(key.name(), key.id());
    }
    for (int i = 0; i < parent.children().size(); i++) {
      if (parent.children().get(i).is(key.name())) {
        return i;
      }
    }
    return -1;
  }

  /** Finds a child like the element {@code key}. If that has an id, any descendant may match. */
  static Optional<Element> find(Element parent, Element key) {
    int index = indexOf(parent, key);
    if (index >= 0) {
      return Optional.of(parent.children().get(index));
    }
    return key.id().isEmpty()
        ? Optional.empty()
        : parent.descendants().skip(1).filter(candidate -> meets(candidate, key)).findFirst();
  }

  /** Replaces the descendant {@code old}, which is found by object identity. */
  static Element swap(Element here, Element old, Element replacement) {
    if (same(old, replacement)) {
      return here;
    }
    for (int i = 0; i < here.children().size(); i++) {
      Element child = here.children().get(i);
      Element changed = same(child, old) ? replacement : swap(child, old, replacement);
      if (!same(changed, child)) {
        return here.withChild(i, changed);
      }
    }
    return here;
  }

  static Element withAll(Element here, SortedMap<Integer, Element> changed) {
    changed.entrySet().removeIf(c -> same(c.getValue(), here.children().get(c.getKey())));
    if (changed.isEmpty()) {
      return here;
    }
    List<Element> children = new ArrayList<>(here.children());
    changed.forEach(children::set);
    return here.withChildren(children);
  }

  static Element without(Element here, Element pattern) {
    // Skip a node's history (<lrm>) if the wanted tag cannot occur inside. This saves much time
    // when a DC collects its members, because each member then deletes its old history.
    if (here.children().isEmpty() || (here.is("lrm") && NOT_IN_HISTORY.contains(pattern.name()))) {
      return here;
    }
    List<Element> kept = new ArrayList<>(here.children().size());
    boolean changed = false;
    for (Element child : here.children()) {
      if (fits(child, pattern)) {
        changed = true;
      } else {
        Element rest = without(child, pattern);
        changed |= !same(rest, child);
        kept.add(rest);
      }
    }
    return changed ? here.withChildren(ImmutableList.copyOf(kept)) : here;
  }

  private static boolean fits(Element element, Element pattern) {
    return element.is(pattern.name())
        && element.attributes().entrySet().containsAll(pattern.attributes().entrySet());
  }

  static EditRefused notThere(Element where, Element key) {
    ImmutableList<String> ids =
        where
            .descendants()
            .filter(element -> element.is(key.name()))
            .map(Element::id)
            .collect(ImmutableList.toImmutableList());
    return new EditRefused(
        EditRefusalReason.MISSING,
        lenientFormat("%s is not in %s", Finding.describe(key), Finding.describe(where)),
        SpellingSuggestions.suggest(key.id(), ids)
            .map(text -> lenientFormat("did you mean '%s'?", text))
            .orElse("create it first, or ask for it to be created"));
  }
}
