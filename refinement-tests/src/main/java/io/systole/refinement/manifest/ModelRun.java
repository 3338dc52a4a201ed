package io.systole.refinement.manifest;

import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.tlc.TlcResult;
import io.systole.refinement.tlc.TlcResult.Verdict;
import io.systole.refinement.tlc.TlcSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks one model, and compares TLC's result with the manifest. */
public final class ModelRun {

  private static final int FEW_EDGES = 50_000;

  private ModelRun() {}

  /**
   * The outcome of a run.
   *
   * @param faults the differences from the manifest; empty if there are none
   * @param steps how many steps TLC took
   */
  public record Outcome(String faults, long steps) {

    static Outcome of(Model model, List<String> faults, long steps) {
      return new Outcome(
          faults.isEmpty() ? "" : model.name() + ": " + String.join("; ", faults), steps);
    }
  }

  /** Runs TLC on the model. */
  public static Outcome check(Manifest manifest, Model model) throws TlcException {
    if (model.isLive()) {
      return LiveRun.check(manifest, model);
    }
    TlcSpec spec = spec(manifest, model);
    boolean small = model.edges() == Model.UNKNOWN ? !model.holds() : model.edges() < FEW_EDGES;
    TlcResult result = small ? spec.checkBriefly() : spec.check(1);
    List<String> faults = new ArrayList<>();
    Verdict expected = model.holds() ? Verdict.HOLDS : Verdict.VIOLATES;
    if (result.verdict() != expected) {
      faults.add(result.verdict() + " instead of " + expected + ":\n" + result.tail());
      return Outcome.of(model, faults, result.edges());
    }
    if (!result.property().isEmpty() && !result.property().equals(model.property())) {
      faults.add("violates " + result.property() + " instead of " + model.property());
    }
    differs(faults, "distinct states", model.distinct(), result.distinct());
    differs(faults, "edges", model.edges(), result.edges());
    differs(faults, "depth", model.depth(), result.depth());
    return Outcome.of(model, faults, result.edges());
  }

  /** The same for a model that was walked for its graph, so that TLC need not run again. */
  public static Outcome check(Manifest manifest, Model model, TlcSpec.Walk walk)
      throws TlcException {
    List<String> faults = new ArrayList<>();
    if (!walk.violated().isEmpty()) {
      // TLC shows the shortest path to the violation.
      faults.add(walk.violated() + " do not hold:\n" + check(manifest, model).faults());
      return Outcome.of(model, faults, walk.steps());
    }
    differs(faults, "distinct states", model.distinct(), walk.graph().size());
    differs(faults, "edges", model.edges(), walk.steps());
    differs(faults, "depth", model.depth(), walk.graph().depth());
    long labelled = manifest.graphs().getOrDefault(model.name(), Model.UNKNOWN);
    differs(faults, "labelled edges", labelled, walk.graph().edgeCount());
    return Outcome.of(model, faults, walk.steps());
  }

  static void differs(List<String> faults, String what, long expected, long found) {
    if (expected != Model.UNKNOWN && expected != found) {
      faults.add(found + " " + what + " instead of " + expected);
    }
  }

  /** The model as something to ask. */
  public static TlcSpec spec(Manifest manifest, Model model) {
    Path config = manifest.folder().resolve(model.name());
    return new TlcSpec(
        Objects.requireNonNull(config.getParent()),
        model.module(),
        String.valueOf(config.getFileName()),
        manifest.libraries());
  }
}
