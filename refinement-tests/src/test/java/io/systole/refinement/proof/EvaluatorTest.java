package io.systole.refinement.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.conformance.tla.Tla;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EvaluatorTest {

  private static final Proof PROOF =
      new Proof(
          """
          (declare-sort State 0) (declare-sort Node 0) ; a comment (
          (declare-fun up (State Node) Bool)
          (declare-fun peer (Node) Node)
          (declare-fun busy (State) Bool)
          (define-fun allUpBut ((s State) (m Node)) Bool
            (forall ((n Node)) (or (= n m) (up s n))))
          """);

  private static final Tla.Function NOW =
      (Tla.Function)
          Tla.parse("[Node |-> {1, 2}, up |-> {1}, peer |-> {<<1, 2>>, <<2, 1>>}, busy |-> TRUE]");

  private static final Tla.Function NEXT =
      NOW.with("up", Tla.parse("{}")).with("busy", Tla.of(false));

  private final Structure structure = new Structure(PROOF);
  private final Evaluator evaluator = new Evaluator(PROOF, structure);

  @ParameterizedTest
  @CsvSource({
    "(and (busy now) (not (busy next))), true",
    "(=> (busy now) (busy next)), false",
    "(=> (busy next) false), true",
    "(ite (busy now) false true), false",
    "(forall ((n Node)) (up now n)), false",
    "(exists ((n Node) (m Node)) (and (up now n) (not (up now m)))), true",
    "(forall ((n Node)) (= (peer (peer n)) n)), true",
    "(exists ((n Node)) (allUpBut now (peer n))), true",
    "(exists ((n Node)) (allUpBut next n)), false"
  })
  void evaluates(String formula, boolean expected) {
    structure.load(NOW, NEXT);
    assertEquals(expected, evaluator.formula(formula).getAsBoolean());
  }

  @ParameterizedTest
  @ValueSource(strings = {"(= true true false)", "(xor true true)", "(busy)", "(busy now"})
  void refusesAFormulaThatItCannotEvaluate(String formula) {
    assertThrows(IllegalArgumentException.class, () -> evaluator.formula(formula));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up   | {3}                            | is not in its sort
          up   | {<<1, 2>>}                     | wrong length
          peer | {<<1, 2>>}                     | lacks a value
          peer | {<<1, 1>>, <<1, 2>>, <<2, 1>>} | two values
          Node | {}                             | is empty
          """)
  void refusesAMalformedState(String field, String value, String reason) {
    Tla.Function state = NOW.with(field, Tla.parse(value));
    Exception refusal =
        assertThrows(IllegalArgumentException.class, () -> structure.load(state, state));
    assertTrue(refusal.toString().contains(reason), refusal::toString);
  }

  @Test
  void aProofHasNoUnnamedPremise() {
    assertThrows(IllegalArgumentException.class, () -> new Proof("(assert false)"));
  }
}
