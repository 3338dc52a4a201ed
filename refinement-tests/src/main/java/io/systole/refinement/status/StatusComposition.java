package io.systole.refinement.status;

import io.systole.conformance.tla.Tla;
import io.systole.refinement.graph.Composition;
import java.util.Map;

/** The model {@code Status.tla}: one step from the beginning for each case of a table. */
public final class StatusComposition implements Composition<StatusComposition.World> {

  private static final Tla NONE = Tla.tuple();

  private final Tla.Elements cases;

  /** The specification's variables. */
  public record World(Tla given, Tla answer) {}

  public StatusComposition(Tla.Elements cases) {
    this.cases = cases;
  }

  @Override
  public World initial() {
    return new World(NONE, NONE);
  }

  @Override
  public void moves(World world, Moves<World> to) {
    if (!world.equals(initial())) {
      return;
    }
    for (Tla one : cases.elements()) {
      try {
        Tla answer = CaseRun.answer((Tla.Function) one);
        to.may(
            "Happens",
            Composition.arguments("c", one),
            new World(Tla.tuple(one), Tla.tuple(answer)));
      } catch (RuntimeException e) {
        throw new AssertionError("the code fails on " + one, e);
      }
    }
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return Map.of("case", world.given(), "answer", world.answer());
  }
}
