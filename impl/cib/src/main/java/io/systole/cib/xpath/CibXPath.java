package io.systole.cib.xpath;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibException;
import io.systole.cib.PatchPath;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jaxen.Context;
import org.jaxen.ContextSupport;
import org.jaxen.JaxenException;
import org.jaxen.JaxenHandler;
import org.jaxen.SimpleNamespaceContext;
import org.jaxen.SimpleVariableContext;
import org.jaxen.expr.XPathExpr;
import org.jaxen.saxpath.SAXPathException;
import org.jaxen.saxpath.base.XPathReader;
import org.jspecify.annotations.Nullable;

/**
 * An XPath 1.0 expression that selects elements of a CIB. Its evaluation fails if it visits too
 * many XML nodes, so that an expression cannot block a daemon for hours.
 */
public final class CibXPath {

  public static final int MAX_LENGTH = 4096;

  /** The maximum nesting depth of parentheses and predicates. */
  public static final int MAX_DEPTH = 32;

  /** The maximum total number of names, numbers and string literals in one expression. */
  public static final int MAX_PARTS = 512;

  private static final int PARTS_PER_VISIT = 16;

  private final String text;
  private final int visitCost;
  private final XPathExpr compiled;

  private CibXPath(String text, int parts, XPathExpr compiled) {
    this.text = text;
    this.visitCost = 1 + parts / PARTS_PER_VISIT;
    this.compiled = compiled;
  }

  /**
   * An element that an expression selects.
   *
   * @param indexes the child indexes from the root down to the element, each from 0
   * @param path the path by element names and ids
   */
  public record Match(ImmutableList<Integer> indexes, PatchPath path, Element element) {}

  /**
   * Parses an expression.
   *
   * @throws CibException if the expression is invalid, too long, too deep or has too many parts
   */
  public static CibXPath parse(String text) throws CibException {
    if (text.length() > MAX_LENGTH) {
      throw new CibException(0, lenientFormat("a path has at most %s characters", MAX_LENGTH));
    }
    XPathExpressionSize size = XPathExpressionSize.of(text);
    if (size.depth() > MAX_DEPTH) {
      throw new CibException(
          0, lenientFormat("in the path '%s' more than %s brackets are open", text, MAX_DEPTH));
    }
    if (size.parts() > MAX_PARTS) {
      throw new CibException(
          0,
          lenientFormat(
              "a path has at most %s names and values, and this has %s; ask in several parts",
              MAX_PARTS, size.parts()));
    }
    JaxenHandler handler = new JaxenHandler();
    handler.setXPathFactory(new OptimizedXPathFactory());
    XPathReader reader = new XPathReader();
    reader.setXPathHandler(handler);
    try {
      reader.parse(text);
      return new CibXPath(text, size.parts(), handler.getXPathExpr());
    } catch (SAXPathException | RuntimeException e) {
      throw wrong(text, e.getMessage());
    }
  }

  /**
   * The selected elements, in document order.
   *
   * @throws CibException if the expression selects anything but elements, or is too costly
   */
  public ImmutableList<Match> matches(Element root) throws CibException {
    return matches(root, new XPathBudget());
  }

  /** Returns the selected elements. Several expressions can share one {@code budget}. */
  public ImmutableList<Match> matches(Element root, XPathBudget budget) throws CibException {
    ImmutableList.Builder<Match> matches = ImmutableList.builder();
    for (Object found : evaluated(new XPathNode.Document(root, budget, visitCost))) {
      if (!(found instanceof XPathNode.At at)) {
        throw new CibException(
            0,
            lenientFormat(
                "the path '%s' leads to something else than elements; end it with the element",
                text));
      }
      matches.add(match(at));
    }
    return matches.build();
  }

  /**
   * Returns the selected elements. A selected XML attribute or text is replaced by its element.
   *
   * @throws CibException if the expression selects anything else, or is too costly
   */
  public ImmutableList<Match> owners(Element root) throws CibException {
    ImmutableList.Builder<Match> matches = ImmutableList.builder();
    XPathNode.Document document = new XPathNode.Document(root, new XPathBudget(), visitCost);
    for (Object found : evaluated(document)) {
      switch (found) {
        case XPathNode.Document _ -> matches.add(match(document.root()));
        case XPathNode.At at -> matches.add(match(at));
        case XPathNode other when other.parent instanceof XPathNode.At at -> matches.add(match(at));
        default -> throw wrong(text, "it leads to no elements");
      }
    }
    return matches.build();
  }

  /** The XPath of the state of a node, by its name. */
  public static String nodeState(String node) {
    return "/cib/status/node_state[@uname=" + quoted(node) + "]";
  }

  /** A string as an XPath literal. The string may contain both kinds of quotes. */
  public static String quoted(String value) {
    if (value.indexOf('\'') < 0) {
      return "'" + value + "'";
    }
    if (value.indexOf('"') < 0) {
      return '"' + value + '"';
    }
    return "concat('" + value.replace("'", "',\"'\",'") + "')";
  }

  private List<?> evaluated(XPathNode.Document document) throws CibException {
    Context context =
        new Context(
            new ContextSupport(
                new SimpleNamespaceContext(),
                StringFunctions.ONLY,
                new SimpleVariableContext(),
                TreeNavigator.ONLY));
    context.setNodeSet(ImmutableList.of(document));
    try {
      return compiled.asList(context);
    } catch (XPathNode.TooFar e) {
      throw new CibException(
          0,
          lenientFormat(
              "the path '%s' looks at too much; name more of the way, as in /cib/configuration/...",
              text));
    } catch (JaxenException | RuntimeException e) {
      throw wrong(text, e.getMessage());
    }
  }

  private static Match match(XPathNode.At at) {
    Deque<Integer> indexes = new ArrayDeque<>();
    Deque<PatchPath.Key> keys = new ArrayDeque<>();
    XPathNode here = at;
    while (here instanceof XPathNode.At element && element.parent != null) {
      keys.addFirst(PatchPath.Key.of(element.element));
      if (element.parent instanceof XPathNode.At) {
        indexes.addFirst(element.index);
      }
      here = element.parent;
    }
    return new Match(
        ImmutableList.copyOf(indexes), new PatchPath(ImmutableList.copyOf(keys)), at.element);
  }

  private static CibException wrong(String text, @Nullable String reason) {
    return new CibException(0, lenientFormat("the path '%s' is not understood: %s", text, reason));
  }

  @Override
  public String toString() {
    return text;
  }
}
