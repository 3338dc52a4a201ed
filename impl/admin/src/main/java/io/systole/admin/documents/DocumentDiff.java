package io.systole.admin.documents;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.PatchPath;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the patchset between two documents as Pacemaker's commands print it, in document order.
 * It covers XML comments and the order of XML attributes. Daemons need neither, and use the faster
 * {@code Patchset}.
 */
public final class DocumentDiff {
  /**
   * The prefix of a hint that this class writes before a {@code <change>}, as an XML comment. The
   * hint gives the position to use when patching a document without comments, such as a CIB.
   */
  static final String PLAIN_POSITION = " position without comments: ";

  static final ImmutableList<String> VERSION =
      ImmutableList.of("admin_epoch", "epoch", "num_updates");

  private final boolean attributeOrder;
  private final List<Element> deletions = new ArrayList<>();
  private final List<Element> others = new ArrayList<>();

  private DocumentDiff(boolean attributeOrder) {
    this.attributeOrder = attributeOrder;
  }

  /**
   * Returns the patchset between two documents, in Pacemaker's format 2.
   *
   * @param attributeOrder whether an XML attribute that has only moved counts as changed
   */
  public static Element between(Element before, Element after, boolean attributeOrder)
      throws AdminException {
    if (!step(before).equals(step(after)) || !isComparable(before, after)) {
      throw new AdminException(
          Kind.DATA,
          "the two are no versions of one document",
          "Name two CIBs, as cibadmin -Q prints.");
    }
    DocumentDiff diff = new DocumentDiff(attributeOrder);
    diff.compare(step(before), before, after);
    return Element.builder("diff")
        .attribute("format", "2")
        .child(Element.of("version").plus(version("source", before)).plus(version("target", after)))
        .children(diff.deletions)
        .children(diff.others)
        .build();
  }

  static Element version(String name, Element document) {
    Element.Builder version = Element.builder(name);
    VERSION.forEach(part -> version.attribute(part, document.attribute(part, "0")));
    return version.build();
  }

  static String step(Element element) {
    return element.is(Xml.COMMENT) ? "/comment" : "/" + PatchPath.Key.of(element);
  }

  /** A patchset can neither change text nor distinguish siblings with the same name and id. */
  private static boolean isComparable(Element before, Element after) {
    return before.text().equals(after.text())
        && places(before).size() == before.children().size()
        && places(after).size() == after.children().size();
  }

  /** Maps each child's name and id to its index. XML comments are keyed by index and text. */
  private static Map<String, Integer> places(Element parent) {
    Map<String, Integer> places = new LinkedHashMap<>();
    for (int i = 0; i < parent.children().size(); i++) {
      Element child = parent.children().get(i);
      places.put(child.is(Xml.COMMENT) ? i + " " + child.text() : step(child), i);
    }
    return places;
  }

  private void compare(String path, Element before, Element after) {
    compareAttributes(path, before, after);
    Map<String, Integer> young = places(after);
    // A child that both documents have. The rank is its old position among the kept children.
    record Kept(Element element, int rank) {}
    Map<Integer, Kept> kept = new TreeMap<>();
    List<Element> gone = new ArrayList<>();
    places(before)
        .forEach((key, place) -> {
          Element old = before.children().get(place);
          Integer now = young.get(key);
          if (now != null && canStay(old, after.children().get(now))) {
            kept.put(now, new Kept(old, kept.size()));
          } else {
            Element deletion = change("delete", path + step(old));
            gone.add(old.is(Xml.COMMENT) ? at(deletion, kept.size()) : deletion);
          }
        });
    // A patchset deletes an XML comment by its index, and deleting a sibling shifts that index. So
    // the deletions of siblings must stay together in the list.
    int first = gone.stream().anyMatch(each -> each.has("position")) ? deletions.size() : -1;
    int rank = 0;
    int plain = 0;
    for (int i = 0; i < after.children().size(); i++) {
      Element child = after.children().get(i);
      Kept old = kept.get(i);
      boolean comment = child.is(Xml.COMMENT);
      if (old == null) {
        place(at(change("create", path), i).plus(child), comment ? i : plain);
      } else {
        if (old.rank != rank++ && !comment) {
          place(at(change("move", path + step(child)), i), plain);
        }
        if (isComparable(old.element, child)) {
          compare(path + step(child), old.element, child);
        }
      }
      plain += comment ? 0 : 1;
    }
    deletions.addAll(first < 0 ? deletions.size() : first, gone);
  }

  private static boolean canStay(Element before, Element after) {
    return before.equals(after) || isComparable(before, after);
  }

  private void place(Element change, int plain) {
    if (!change.equals(at(change, plain))) {
      others.add(Element.builder(Xml.COMMENT).text(PLAIN_POSITION + plain + " ").build());
    }
    others.add(change);
  }

  private void compareAttributes(String path, Element before, Element after) {
    Iterator<String> oldNames = before.attributes().keySet().iterator();
    List<Element> changed = new ArrayList<>();
    after
        .attributes()
        .forEach((name, value) -> {
          boolean moved = !oldNames.hasNext() || !oldNames.next().equals(name);
          if ((moved && attributeOrder) || !before.attribute(name).equals(Optional.of(value))) {
            changed.add(
                Element.of("change-attr", "name", name, "operation", "set", "value", value));
          }
        });
    before.attributes().keySet().stream()
        .filter(name -> !after.has(name))
        .forEach(
            name -> changed.add(Element.of("change-attr", "name", name, "operation", "unset")));
    if (!changed.isEmpty()) {
      others.add(
          change("modify", path)
              .plus(Element.of("change-list").withChildren(changed))
              .plus(
                  Element.of("change-result")
                      .plus(Element.builder(after.name()).attributes(after.attributes()).build())));
    }
  }

  private static Element change(String operation, String path) {
    return Element.of("change", "operation", operation, "path", path);
  }

  private static Element at(Element change, int position) {
    return change.with("position", Integer.toString(position));
  }
}
