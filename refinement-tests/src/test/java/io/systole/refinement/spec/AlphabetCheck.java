package io.systole.refinement.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.tlc.TlcException;
import io.systole.conformance.tlc.TlcSpec;
import io.systole.refinement.alphabet.AlphabetComposition;
import io.systole.refinement.alphabet.AlphabetComposition.Subject;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.ModelRun;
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
    Manifest manifest = Specs.manifest(protocol);
    List<AlphabetComposition> models = new ArrayList<>();
    Stream<DynamicTest> graphs =
        GraphCheck.sameGraphs(
            protocol,
            (model, bounds) -> {
              try (TlcSpec.Evaluator spec =
                  ModelRun.spec(manifest, manifest.model(model)).evaluator()) {
                models.add(new AlphabetComposition(code.apply(bounds), spec));
                return models.getLast();
              } catch (TlcException e) {
                throw new AssertionError("could not read the alphabet of " + model, e);
              }
            });
    DynamicTest used =
        DynamicTest.dynamicTest(
            "each event and effect occurs",
            () -> {
              for (Class<?> sealed : kinds) {
                assertEquals(List.of(), AlphabetComposition.unused(sealed, models));
              }
            });
    return Specs.wantsAll() ? Stream.concat(graphs, Stream.of(used)) : graphs;
  }
}
