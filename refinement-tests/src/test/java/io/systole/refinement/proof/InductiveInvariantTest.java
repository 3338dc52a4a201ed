package io.systole.refinement.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.microsoft.z3.Status;
import io.systole.refinement.spec.Specs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Z3 checks each proof, and finds a counterexample without any one of its premises. */
class InductiveInvariantTest {

  private static final String RECOVERY = "recovery/Claims.smt2";

  @TestFactory
  Stream<DynamicTest> recovery() throws IOException {
    return checks(Proof.read(RECOVERY));
  }

  @TestFactory
  Stream<DynamicTest> replication() throws IOException {
    return checks(Proof.read("cib/Replication.smt2"));
  }

  @Test
  void eachPremiseOfRecoveryIsDocumented() throws IOException {
    String page = Files.readString(Specs.FOLDER.resolve("recovery/README.md"));
    for (String premise : Proof.read(RECOVERY).premises()) {
      assertTrue(page.contains("`" + premise.substring(premise.indexOf('.') + 1) + "`"), premise);
    }
  }

  private static Stream<DynamicTest> checks(Proof proof) {
    List<DynamicTest> tests = new ArrayList<>();
    tests.add(dynamicTest("holds at first", () -> holdsAtFirst(proof)));
    tests.add(dynamicTest("is safe", () -> refute(proof, "(invariant now) (not (safe now))")));
    proof
        .steps()
        .forEach((name, step) -> tests.add(dynamicTest(name, () -> isInductive(proof, step))));
    for (String premise : proof.premises()) {
      tests.add(dynamicTest("without " + premise, () -> isNeeded(proof, premise)));
    }
    return tests.stream();
  }

  private static void holdsAtFirst(Proof proof) {
    assertTrue(new Prover(proof).findsExample("(initial now)"), "no initial state");
    refute(proof, "(initial now) (not (invariant now))");
  }

  private static void isInductive(Proof proof, Term step) {
    String isPossible = "(invariant now) " + step + changes(proof);
    assertTrue(new Prover(proof).findsExample(isPossible), "the step changes no state");
    refute(proof, breaks(step));
  }

  private static void isNeeded(Proof proof, String premise) {
    for (String claim : List.of("initial", "invariant", "safe")) {
      assertFalse(proof.uses(claim, premise), () -> claim + " would change with " + premise);
    }
    Prover without = new Prover(proof.with(premise, "true"));
    assertTrue(
        proof.steps().entrySet().stream()
            .filter(step -> proof.uses(step.getKey(), premise) || proof.uses("axioms", premise))
            .anyMatch(step -> without.findsExample(breaks(step.getValue()))),
        () -> "no counterexample without " + premise);
  }

  private static String breaks(Term step) {
    return "(invariant now) " + step + " (not (invariant next))";
  }

  /** A formula that is true if the two states differ. */
  private static String changes(Proof proof) {
    StringBuilder any = new StringBuilder(" (or");
    proof.symbols.forEach((name, symbol) -> {
      if (symbol.isVariable()) {
        any.append(differs(name, symbol.parameters()));
      }
    });
    return any.append(')').toString();
  }

  private static String differs(String name, List<String> sorts) {
    StringBuilder bound = new StringBuilder();
    StringBuilder arguments = new StringBuilder();
    for (int i = 1; i < sorts.size(); i++) {
      bound.append("(x%d %s)".formatted(i, sorts.get(i)));
      arguments.append(" x").append(i);
    }
    String differs = "(distinct (%1$s now%2$s) (%1$s next%2$s))".formatted(name, arguments);
    return bound.isEmpty() ? differs : "(exists (%s) %s)".formatted(bound, differs);
  }

  private static void refute(Proof proof, String conjuncts) {
    assertEquals(Status.UNSATISFIABLE, new Prover(proof).check(conjuncts), conjuncts);
  }
}
