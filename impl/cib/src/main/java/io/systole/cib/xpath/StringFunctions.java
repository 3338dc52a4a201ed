package io.systole.cib.xpath;

import java.util.List;
import org.jaxen.Context;
import org.jaxen.Function;
import org.jaxen.FunctionCallException;
import org.jaxen.XPathFunctionContext;
import org.jaxen.function.ContainsFunction;
import org.jaxen.function.StringFunction;
import org.jaxen.function.SubstringAfterFunction;
import org.jaxen.function.SubstringBeforeFunction;
import org.jaxen.function.TranslateFunction;

/**
 * Provides the functions of XPath 1.0, and charges substring searches to the {@code XPathBudget}.
 * The cost of a search grows with the product of both strings' lengths. Jaxen's extension functions
 * are left out, because one of them parses further expressions.
 */
final class StringFunctions extends XPathFunctionContext {

  static final StringFunctions ONLY = new StringFunctions();

  private static final long COMPARISONS_PER_VISIT = 256;

  private StringFunctions() {
    super(false);
    registerFunction(null, "contains", paid(new ContainsFunction()));
    registerFunction(null, "substring-after", paid(new SubstringAfterFunction()));
    registerFunction(null, "substring-before", paid(new SubstringBeforeFunction()));
    registerFunction(null, "translate", paid(new TranslateFunction()));
  }

  private static Function paid(Function function) {
    return (context, arguments) -> {
      pay(context, arguments);
      return function.call(context, arguments);
    };
  }

  private static void pay(Context context, List<?> arguments) throws FunctionCallException {
    if (arguments.size() < 2 || context.getNodeSet().isEmpty()) {
      return;
    }
    long text = length(context, arguments.get(0));
    long wanted = length(context, arguments.get(1));
    XPathNode here = (XPathNode) context.getNodeSet().getFirst();
    here.document().visits.spend(text * wanted / COMPARISONS_PER_VISIT);
  }

  private static long length(Context context, Object argument) {
    return StringFunction.evaluate(argument, context.getNavigator()).length();
  }
}
