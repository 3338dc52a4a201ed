package io.systole.refinement.checked;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.tlc.TlcException;
import io.systole.refinement.graph.GraphDigest;
import io.systole.refinement.manifest.Decisions;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Model;
import io.systole.refinement.manifest.ModelRun;
import io.systole.refinement.manifest.Mutant;
import io.systole.refinement.manifest.Mutants;
import io.systole.refinement.tlc.StateGraph;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.util.Map;

/** A run of TLC whose result depends on the specification alone. */
public sealed interface Check {

  /** The protocol's manifest. */
  Manifest manifest();

  /** Its name in {@code checked.json}. */
  String name();

  /** The models that it reads. */
  ImmutableList<Model> models();

  /** The manifest's entry for it, apart from those of its models. */
  String entry();

  /**
   * Runs TLC.
   *
   * @throws CheckFailedException if the manifest expects another result
   */
  Result run(Graphs graphs) throws IOException, TlcException, CheckFailedException;

  /** The graphs of a protocol's models. */
  interface Graphs {

    /** TLC's walk of a model. */
    TlcSpec.Walk walk(Model model) throws TlcException;

    /** A model's graph, which may come from the code if its digest is that of TLC's. */
    default StateGraph graph(Model model) throws TlcException {
      return walk(model).graph();
    }
  }

  /** A model holds, or violates the property that the manifest names. */
  record OfModel(Manifest manifest, Model model) implements Check {

    @Override
    public String name() {
      return "model " + model.name();
    }

    @Override
    public ImmutableList<Model> models() {
      return ImmutableList.of(model);
    }

    @Override
    public String entry() {
      return "";
    }

    @Override
    public Result run(Graphs graphs) throws TlcException, CheckFailedException {
      ModelRun.Outcome outcome = ModelRun.check(manifest, model);
      CheckFailedException.throwIfAny(outcome.faults());
      String verdict = model.holds() ? "holds" : "violates " + model.property();
      return new Result(verdict, outcome.steps(), "");
    }
  }

  /** A model holds, and the code is compared with its graph. */
  record OfGraph(Manifest manifest, Model model) implements Check {

    @Override
    public String name() {
      return "graph " + model.name();
    }

    @Override
    public ImmutableList<Model> models() {
      return ImmutableList.of(model);
    }

    @Override
    public String entry() {
      return String.valueOf(manifest.graphs().get(model.name()));
    }

    @Override
    public Result run(Graphs graphs) throws TlcException, CheckFailedException {
      TlcSpec.Walk walk = graphs.walk(model);
      CheckFailedException.throwIfAny(ModelRun.check(manifest, model, walk).faults());
      return new Result("holds", walk.steps(), GraphDigest.of(walk.graph()));
    }
  }

  /** A mutant falls to its property. */
  record OfMutant(Manifest manifest, Mutant mutant) implements Check {

    @Override
    public String name() {
      return "mutant " + mutant.name();
    }

    @Override
    public ImmutableList<Model> models() {
      return ImmutableList.of(manifest.model(mutant.model()));
    }

    @Override
    public String entry() {
      return String.join("\0", mutant.module(), mutant.replaced(), mutant.by(), mutant.falls());
    }

    @Override
    public Result run(Graphs graphs) throws IOException, TlcException, CheckFailedException {
      CheckFailedException.throwIfAny(new Mutants(manifest).faults(mutant));
      return new Result("falls to " + mutant.falls(), 0, "");
    }
  }

  /** Without a guard a graph differs, first in a step of an action in which the guard decides. */
  record OfGuard(Manifest manifest, String guard) implements Check {

    @Override
    public String name() {
      return "dropped " + guard;
    }

    /** The models with graphs, the smallest first. */
    @Override
    public ImmutableList<Model> models() {
      return manifest.graphs().entrySet().stream()
          .sorted(Map.Entry.comparingByValue())
          .map(graph -> manifest.model(graph.getKey()))
          .collect(ImmutableList.toImmutableList());
    }

    @Override
    public String entry() {
      return manifest.machine();
    }

    @Override
    public Result run(Graphs graphs) throws IOException, TlcException, CheckFailedException {
      Decisions decisions = Decisions.of(manifest);
      String row = Decisions.row(guard);
      for (Model model : models()) {
        StateGraph known = graphs.graph(model);
        if (known.hasLabel(label -> decisions.ofEdge(label).contains(row))) {
          String seen = new Mutants(manifest).seenWithout(guard, model.name(), known);
          if (decisions.actionsOf(guard).stream().noneMatch(a -> seen.contains(a + "("))) {
            throw new CheckFailedException(
                guard + " was dropped in " + model.name() + ", and the comparison finds: " + seen);
          }
          return new Result("changes the graph of " + model.name(), 0, "");
        }
      }
      throw new CheckFailedException("no graph has " + row);
    }
  }
}
