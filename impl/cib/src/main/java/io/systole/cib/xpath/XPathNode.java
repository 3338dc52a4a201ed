package io.systole.cib.xpath;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An XPath node with a link to its parent, which the elements of the XML tree do not have. Each
 * node is created once, on first access, so that all paths to it yield the same object.
 */
abstract sealed class XPathNode {

  final @Nullable XPathNode parent;
  private final int depth;

  /** The sort position within the parent: attributes first, then the text, then elements. */
  private final int place;

  private XPathNode(@Nullable XPathNode parent, int place) {
    this.parent = parent;
    this.depth = parent == null ? 0 : parent.depth + 1;
    this.place = place;
  }

  /** Negative if this comes before {@code other} in the document. */
  int compareOrder(XPathNode other) {
    XPathNode a = this;
    XPathNode b = other;
    while (a.depth > b.depth && a.parent != null) {
      a = a.parent;
    }
    while (b.depth > a.depth && b.parent != null) {
      b = b.parent;
    }
    if (a.equals(b)) {
      return Integer.compare(depth, other.depth);
    }
    while (a.parent != null && b.parent != null && !a.parent.equals(b.parent)) {
      a = a.parent;
      b = b.parent;
    }
    return Integer.compare(a.place, b.place);
  }

  abstract Document document();

  /** The document node, which is the parent of the root element. */
  static final class Document extends XPathNode {

    final Visits visits;
    private final At root;

    Document(Element root, XPathBudget budget, int visitCost) {
      super(null, 0);
      this.visits = new Visits(budget, visitCost);
      this.root = new At(this, this, root, 0);
    }

    At root() {
      return root;
    }

    @Override
    Document document() {
      return this;
    }
  }

  /** An XPath node for an XML element. */
  static final class At extends XPathNode {

    final Document document;
    final Element element;
    final int index;
    private @Nullable ImmutableList<XPathNode> children;
    private @Nullable ImmutableList<XPathNode> attributes;

    At(Document document, XPathNode parent, Element element, int index) {
      super(parent, index);
      this.document = document;
      this.element = element;
      this.index = index;
    }

    @Override
    Document document() {
      return document;
    }

    ImmutableList<XPathNode> children() {
      ImmutableList<XPathNode> known = children;
      if (known == null) {
        List<XPathNode> made = new ArrayList<>();
        if (!element.text().isEmpty()) {
          made.add(new Text(this, element.text()));
        }
        for (int i = 0; i < element.children().size(); i++) {
          made.add(new At(document, this, element.children().get(i), i));
        }
        known = ImmutableList.copyOf(made);
        children = known;
      }
      return known;
    }

    ImmutableList<XPathNode> attributes() {
      ImmutableList<XPathNode> known = attributes;
      if (known == null) {
        List<XPathNode> made = new ArrayList<>();
        for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
          int place = made.size() - 1 - element.attributes().size();
          made.add(new Attribute(this, place, attribute.getKey(), attribute.getValue()));
        }
        known = ImmutableList.copyOf(made);
        attributes = known;
      }
      return known;
    }
  }

  static final class Attribute extends XPathNode {

    final At owner;
    final String name;
    final String value;

    Attribute(At owner, int place, String name, String value) {
      super(owner, place);
      this.owner = owner;
      this.name = name;
      this.value = value;
    }

    @Override
    Document document() {
      return owner.document;
    }
  }

  static final class Text extends XPathNode {

    final At owner;
    final String value;

    Text(At owner, String value) {
      super(owner, -1);
      this.owner = owner;
      this.value = value;
    }

    @Override
    Document document() {
      return owner.document;
    }
  }

  /** Counts the visited XML nodes against the request's {@code XPathBudget}. */
  static final class Visits {

    private static final int CHARACTERS_PER_VISIT = 256;

    private final XPathBudget budget;
    private final int cost;

    Visits(XPathBudget budget, int cost) {
      this.budget = budget;
      this.cost = cost;
    }

    void one() {
      spend(1);
    }

    /** Counts reading a string as a visit, or as several if it is long, since it may be copied. */
    String read(String value) {
      spend(1 + value.length() / CHARACTERS_PER_VISIT);
      return value;
    }

    void spend(long count) {
      budget.spend(count * cost);
    }
  }

  /** Too many XML nodes were visited. This is unchecked because it must pass through Jaxen. */
  static final class TooFar extends RuntimeException {

    private static final long serialVersionUID = 1L;

    TooFar() {
      super("the budget of visits is used up", null, false, false);
    }
  }
}
