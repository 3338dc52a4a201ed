package io.systole.refinement.status;

import io.systole.conformance.tla.Tla;
import io.systole.refinement.spec.GraphCheck;
import io.systole.refinement.spec.GraphTests;
import io.systole.refinement.spec.SpecValues;
import java.util.stream.Stream;

/** The code answers each case of the specification's tables as the specification does. */
class StatusGraphTest implements GraphTests {

  @Override
  public Stream<GraphCheck> protocols() {
    return Stream.of(
        GraphCheck.of(
            "status",
            (model, _) ->
                SpecValues.read(
                    "status",
                    model,
                    values -> new StatusComposition((Tla.Elements) values.evaluate("Table")))));
  }
}
