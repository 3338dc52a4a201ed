package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.refinement.alphabet.AlphabetComposition;
import io.systole.refinement.alphabet.AlphabetComposition.Subject;
import io.systole.refinement.graph.Bounds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Compares one machine with its specification on the alphabets of its models. */
public final class AlphabetCheck {

  private AlphabetCheck() {}

  /** The tests of {@link GraphCheck}, and one that each kind of event and effect occurs. */
  public static Stream<DynamicTest> sameGraphs(
      String protocol, Function<Bounds, Subject<?, ?, ?>> code, Class<?>... kinds) {
    List<AlphabetComposition> models = new ArrayList<>();
    Stream<DynamicTest> graphs =
        GraphCheck.sameGraphs(
            protocol,
            (model, bounds) -> {
              models.add(
                  SpecValues.read(
                      protocol, model, spec -> new AlphabetComposition(code.apply(bounds), spec)));
              return models.getLast();
            });
    DynamicTest used =
        DynamicTest.dynamicTest(
            "each event and effect occurs",
            () -> {
              for (Class<?> sealed : kinds) {
                assertEquals(List.of(), AlphabetComposition.unused(sealed, models));
              }
            });
    return Specs.wantsAll() && GraphCheck.KEPT.isEmpty()
        ? Stream.concat(graphs, Stream.of(used))
        : graphs;
  }
}
