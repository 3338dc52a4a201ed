package io.systole.refinement.proof;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Iterables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Compiles the formulas of a proof, so that they can be evaluated on many finite states. A value is
 * its index in its sort; false is 0 and true is 1.
 */
record Evaluator(Proof proof, Structure structure) {

  BooleanSupplier formula(String text) {
    return formula(Iterables.getOnlyElement(Term.parse(text)));
  }

  /** The truth of a formula in the states that the structure has when it is asked. */
  BooleanSupplier formula(Term term) {
    IntSupplier value = compile(term, Map.of());
    return () -> value.getAsInt() == 1;
  }

  private IntSupplier compile(Term term, Map<String, IntSupplier> scope) {
    String name = term.head();
    if (name.equals("forall") || name.equals("exists")) {
      return quantified(term, 0, scope);
    }
    IntSupplier[] parts =
        term.arguments().stream().map(part -> compile(part, scope)).toArray(IntSupplier[]::new);
    return switch (name) {
      case "and" -> junction(parts, 0);
      case "or" -> junction(parts, 1);
      case "not" -> applied(term, 1, () -> 1 - parts[0].getAsInt());
      case "=>" -> applied(term, 2, () -> parts[0].getAsInt() == 0 ? 1 : parts[1].getAsInt());
      case "=" -> applied(term, 2, () -> parts[0].getAsInt() == parts[1].getAsInt() ? 1 : 0);
      case "ite" -> applied(term, 3, () -> parts[2 - parts[0].getAsInt()].getAsInt());
      default -> scope.containsKey(name) ? applied(term, 0, scope.get(name)) : named(term, parts);
    };
  }

  private IntSupplier named(Term term, IntSupplier[] arguments) {
    Proof.Definition definition = proof.definitions.get(term.head());
    if (definition == null) {
      return structure.symbol(term.head(), arguments);
    }
    List<Term> parameters = definition.parameters();
    Map<String, IntSupplier> scope = new HashMap<>();
    for (int i = 0; i < Math.min(parameters.size(), arguments.length); i++) {
      scope.put(parameters.get(i).head(), arguments[i]);
    }
    return applied(term, parameters.size(), compile(definition.body(), scope));
  }

  /** The quantifier over its variables from {@code index} on. */
  private IntSupplier quantified(Term term, int index, Map<String, IntSupplier> scope) {
    List<Term> variables = term.get(1).items();
    if (index == variables.size()) {
      return compile(term.get(2), scope);
    }
    int[] value = new int[1];
    Map<String, IntSupplier> inner = new HashMap<>(scope);
    inner.put(variables.get(index).head(), () -> value[0]);
    IntSupplier body = quantified(term, index + 1, inner);
    List<?> sort = structure.sort(variables.get(index).get(1).symbol());
    int decisive = term.head().equals("exists") ? 1 : 0;
    return () -> {
      for (value[0] = 0; value[0] < sort.size(); value[0]++) {
        if (body.getAsInt() == decisive) {
          return decisive;
        }
      }
      return 1 - decisive;
    };
  }

  private static IntSupplier junction(IntSupplier[] parts, int decisive) {
    return () -> {
      for (IntSupplier part : parts) {
        if (part.getAsInt() == decisive) {
          return decisive;
        }
      }
      return 1 - decisive;
    };
  }

  private static IntSupplier applied(Term term, int arity, IntSupplier value) {
    checkArgument(term.arguments().size() == arity, "%s needs %s arguments", term, arity);
    return value;
  }
}
