package io.systole.refinement.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import io.systole.refinement.spec.Specs;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Z3 proves {@code spec/cib/Replication.smt2}, and fails to without each rule that it rests on. */
class InductiveInvariantTest {

  private static final int PATIENCE_MILLIS = 120_000;

  private static String model() throws IOException {
    return Files.readString(Specs.FOLDER.resolve("cib/Replication.smt2"));
  }

  private static String breaks(String step) {
    return "(and (invariant s) " + step + " (not (invariant next)))";
  }

  private static Status check(String model, String claim) {
    try (Context z3 = new Context()) {
      Solver solver = z3.mkSolver();
      Params limits = z3.mkParams();
      limits.add("timeout", PATIENCE_MILLIS);
      solver.setParameters(limits);
      solver.fromString(model + "(assert " + claim + ")");
      return solver.check();
    }
  }

  @Test
  void itHoldsAtFirstAndImpliesThatNothingAcknowledgedIsLost() throws IOException {
    assertEquals(Status.SATISFIABLE, check(model(), "(initial s)"));
    assertEquals(Status.UNSATISFIABLE, check(model(), "(and (>= T 1) (not (invariant example)))"));
    assertEquals(Status.UNSATISFIABLE, check(model(), "(and (initial s) (not (invariant s)))"));
    assertEquals(Status.UNSATISFIABLE, check(model(), "(and (invariant s) (not (safe s)))"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"promise", "begin", "keep"})
  void eachStepIsPossibleAndKeepsIt(String step) throws IOException {
    assertEquals(Status.SATISFIABLE, check(model(), "(and (= s example) " + step + ")"));
    assertEquals(Status.UNSATISFIABLE, check(model(), breaks(step)));
  }

  @ParameterizedTest
  @CsvSource({
    "promise, (> e (select (seen s) n)), true",
    "begin, (majority (yields n1) (yields n2) (yields n3)), (yields n1)",
    "begin, (atLeast t v (at (saidTerm s) m e) (at (saidVersion s) m e)), (>= v (at (saidVersion s) m e))",
    "keep, (= (select (seen s) n) t), true"
  })
  void withoutARuleAStepBreaksIt(String step, String rule, String instead) throws IOException {
    assertTrue(model().contains(rule));
    assertEquals(Status.SATISFIABLE, check(model().replace(rule, instead), breaks(step)));
  }
}
