package io.systole.cib.xpath;

import java.util.Collections;
import java.util.Iterator;
import org.jaxen.DefaultNavigator;
import org.jaxen.JaxenConstants;
import org.jaxen.JaxenException;
import org.jaxen.XPath;
import org.jspecify.annotations.Nullable;

/** Lets the XPath library Jaxen navigate Systole's XML tree, and counts the visited XML nodes. */
final class TreeNavigator extends DefaultNavigator {

  private static final long serialVersionUID = 1L;

  static final TreeNavigator ONLY = new TreeNavigator();

  private TreeNavigator() {}

  @Override
  public Iterator<XPathNode> getChildAxisIterator(Object node) {
    return switch ((XPathNode) node) {
      case XPathNode.Document document ->
          Collections.<XPathNode>singleton(document.root()).iterator();
      case XPathNode.At at -> counted(at.children().iterator(), at.document.visits);
      case XPathNode.Attribute _, XPathNode.Text _ -> nothing();
    };
  }

  @Override
  public Iterator<XPathNode> getAttributeAxisIterator(Object node) {
    return node instanceof XPathNode.At at
        ? counted(at.attributes().iterator(), at.document.visits)
        : nothing();
  }

  @Override
  public Iterator<XPathNode> getParentAxisIterator(Object node) {
    XPathNode here = (XPathNode) node;
    XPathNode parent = here.parent;
    here.document().visits.one();
    return parent == null ? nothing() : Collections.singleton(parent).iterator();
  }

  @Override
  public @Nullable Object getParentNode(Object node) {
    XPathNode here = (XPathNode) node;
    here.document().visits.one();
    return here.parent;
  }

  @Override
  public Object getDocumentNode(Object node) {
    XPathNode here = (XPathNode) node;
    XPathNode parent = here.parent;
    while (parent != null) {
      here = parent;
      parent = here.parent;
    }
    return here;
  }

  private static Iterator<XPathNode> nothing() {
    return castOf(JaxenConstants.EMPTY_ITERATOR);
  }

  @SuppressWarnings("unchecked")
  private static Iterator<XPathNode> castOf(Iterator<?> empty) {
    return (Iterator<XPathNode>) empty;
  }

  private static Iterator<XPathNode> counted(Iterator<XPathNode> spots, XPathNode.Visits visits) {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return spots.hasNext();
      }

      @Override
      public XPathNode next() {
        visits.one();
        return spots.next();
      }
    };
  }

  @Override
  public String getElementNamespaceUri(Object element) {
    return "";
  }

  @Override
  public String getElementName(Object element) {
    return ((XPathNode.At) element).element.name();
  }

  @Override
  public String getElementQName(Object element) {
    return getElementName(element);
  }

  @Override
  public String getAttributeNamespaceUri(Object attribute) {
    return "";
  }

  @Override
  public String getAttributeName(Object attribute) {
    return ((XPathNode.Attribute) attribute).name;
  }

  @Override
  public String getAttributeQName(Object attribute) {
    return getAttributeName(attribute);
  }

  @Override
  public boolean isDocument(Object node) {
    return node instanceof XPathNode.Document;
  }

  @Override
  public boolean isElement(Object node) {
    return node instanceof XPathNode.At;
  }

  @Override
  public boolean isAttribute(Object node) {
    return node instanceof XPathNode.Attribute;
  }

  @Override
  public boolean isNamespace(Object node) {
    return false;
  }

  @Override
  public boolean isComment(Object node) {
    return false;
  }

  @Override
  public boolean isText(Object node) {
    return node instanceof XPathNode.Text;
  }

  @Override
  public boolean isProcessingInstruction(Object node) {
    return false;
  }

  @Override
  public String getCommentStringValue(Object comment) {
    return "";
  }

  @Override
  public String getElementStringValue(Object element) {
    StringBuilder text = new StringBuilder();
    collect((XPathNode.At) element, text);
    return text.toString();
  }

  private static void collect(XPathNode.At at, StringBuilder text) {
    text.append(at.document.visits.read(at.element.text()));
    for (XPathNode child : at.children()) {
      if (child instanceof XPathNode.At below) {
        collect(below, text);
      }
    }
  }

  @Override
  public String getAttributeStringValue(Object attribute) {
    XPathNode.Attribute read = (XPathNode.Attribute) attribute;
    return read.document().visits.read(read.value);
  }

  @Override
  public String getNamespaceStringValue(Object namespace) {
    return "";
  }

  @Override
  public String getTextStringValue(Object text) {
    XPathNode.Text read = (XPathNode.Text) text;
    return read.document().visits.read(read.value);
  }

  @Override
  public String getNamespacePrefix(Object namespace) {
    return "";
  }

  /** Refuses to parse a string during an evaluation, because that would bypass the size limits. */
  @Override
  public XPath parseXPath(String path) throws JaxenException {
    throw new JaxenException("an expression can't be made of values");
  }
}
