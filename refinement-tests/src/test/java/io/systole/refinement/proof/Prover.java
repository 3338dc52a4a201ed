package io.systole.refinement.proof;

import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks Z3 whether some formulas and the axioms of a proof can be true together. */
record Prover(Proof proof) {

  /** In Z3's units of work, so that the load of the machine changes no verdict. */
  private static final int MAX_WORK = 50_000_000;

  private static final int VALUES_PER_SORT = 3;

  /** The verdict for sorts of any size. */
  Status check(String formulas) {
    return solve(proof.text() + assertion(formulas));
  }

  /**
   * Whether there is an example with few values per sort. Without quantifiers Z3 finds it much
   * faster, and it is an example for the unbounded sorts too.
   */
  boolean findsExample(String formulas) {
    StringBuilder text = new StringBuilder();
    for (Term command : Term.parse(proof.text() + assertion(formulas))) {
      if (command.head().equals("declare-sort")) {
        String sort = command.get(1).symbol();
        text.append(
            "(declare-datatype %s ((%s)))".formatted(sort, String.join(")(", values(sort))));
      } else {
        text.append(expanded(command));
      }
    }
    return solve(text.toString()) == Status.SATISFIABLE;
  }

  private String expanded(Term term) {
    if (term.items().isEmpty()) {
      return term.toString();
    }
    if (!term.head().equals("forall") && !term.head().equals("exists")) {
      return term.items().stream().map(this::expanded).collect(Collectors.joining(" ", "(", ")"));
    }
    String body = expanded(term.get(2));
    for (Term variable : term.get(1).items()) {
      StringBuilder cases = new StringBuilder(term.head().equals("forall") ? "(and" : "(or");
      for (String value : values(variable.get(1).symbol())) {
        cases.append(" (let ((%s %s)) %s)".formatted(variable.head(), value, body));
      }
      body = cases.append(')').toString();
    }
    return body;
  }

  private List<String> values(String sort) {
    List<String> fixed = proof.enumerations.get(sort);
    return fixed != null
        ? fixed
        : IntStream.range(0, VALUES_PER_SORT).mapToObj(i -> sort + "." + i).toList();
  }

  private static String assertion(String formulas) {
    return "(assert (and axioms " + formulas + "))";
  }

  private static Status solve(String text) {
    try (Context z3 = new Context()) {
      Solver solver = z3.mkSimpleSolver();
      Params limits = z3.mkParams();
      limits.add("rlimit", MAX_WORK);
      solver.setParameters(limits);
      solver.fromString(text);
      return solver.check();
    }
  }
}
