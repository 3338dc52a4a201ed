package io.systole.cib.xpath;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jaxen.Context;
import org.jaxen.ContextSupport;
import org.jaxen.JaxenException;
import org.jaxen.expr.DefaultXPathFactory;
import org.jaxen.expr.Expr;
import org.jaxen.expr.LocationPath;
import org.jaxen.expr.Step;
import org.jaxen.expr.UnionExpr;

/**
 * Replaces Jaxen's location paths and unions, which sort their results into document order. Jaxen's
 * classes search all siblings at each comparison, and so take quadratic time. The replacements
 * compare stored positions.
 */
@SuppressWarnings("deprecation") // the library still calls simplify()
final class OptimizedXPathFactory extends DefaultXPathFactory {

  @Override
  public LocationPath createAbsoluteLocationPath() {
    return new Path(true);
  }

  @Override
  public LocationPath createRelativeLocationPath() {
    return new Path(false);
  }

  @Override
  public UnionExpr createUnionExpr(Expr left, Expr right) {
    return new Union(left, right);
  }

  private static List<Object> ordered(List<?> nodes) {
    List<Object> ordered = new ArrayList<>(nodes);
    ordered.sort((a, b) -> ((XPathNode) a).compareOrder((XPathNode) b));
    return ordered;
  }

  private static final class Path implements LocationPath {

    private static final long serialVersionUID = 1L;

    private final boolean absolute;
    private final ArrayList<Step> steps = new ArrayList<>();

    Path(boolean absolute) {
      this.absolute = absolute;
    }

    @Override
    public void addStep(Step step) {
      steps.add(step);
    }

    @Override
    public List<Step> getSteps() {
      return steps;
    }

    @Override
    public boolean isAbsolute() {
      return absolute;
    }

    @Override
    public String getText() {
      return (absolute ? "/" : "")
          + steps.stream().map(Step::getText).collect(Collectors.joining("/"));
    }

    @Override
    public Expr simplify() {
      steps.forEach(Step::simplify);
      return this;
    }

    @Override
    public Object evaluate(Context context) throws JaxenException {
      ContextSupport support = context.getContextSupport();
      List<?> nodes = context.getNodeSet();
      if (absolute && !nodes.isEmpty()) {
        nodes = Collections.singletonList(((XPathNode) nodes.getFirst()).document());
      }
      for (Step step : steps) {
        Context here = new Context(support);
        here.setNodeSet(nodes);
        nodes = ordered(step.evaluate(here));
      }
      return nodes;
    }
  }

  private record Union(Expr left, Expr right) implements UnionExpr {

    @Override
    public Expr getLHS() {
      return left;
    }

    @Override
    public Expr getRHS() {
      return right;
    }

    @Override
    public String getOperator() {
      return "|";
    }

    @Override
    public String getText() {
      return left.getText() + " | " + right.getText();
    }

    @Override
    public Expr simplify() {
      return new Union(left.simplify(), right.simplify());
    }

    /** Evaluates {@code a | b | c} in one loop, so that the matches are sorted only once. */
    @Override
    public Object evaluate(Context context) throws JaxenException {
      Set<Object> found = new LinkedHashSet<>();
      Expr here = this;
      while (here instanceof Union union) {
        found.addAll(nodes(union.right, context));
        here = union.left;
      }
      found.addAll(nodes(here, context));
      return ordered(new ArrayList<>(found));
    }

    private static List<?> nodes(Expr side, Context context) throws JaxenException {
      if (side.evaluate(context) instanceof List<?> nodes) {
        return nodes;
      }
      throw new JaxenException("'" + side.getText() + "' leads to no elements");
    }
  }
}
