package io.systole.refinement.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.conformance.binding.Names;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceWriter;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;

/** The traces of simulated clusters, as text. */
final class SimulatedTraces {
  private SimulatedTraces() {}

  static List<Trace.TracedStep> steps(SimulationOptions options) {
    List<Trace.TracedStep> steps = new ArrayList<>();
    Trace trace = steps::add;
    var _ = new Simulation(options.with(trace)).run();
    return steps;
  }

  static List<String> text(List<Trace.TracedStep> steps) {
    return text(steps, ImmutableSortedMap.of(TraceHeader.PART, "machine"));
  }

  /** The steps of a run, and then steps that stand alone. */
  static List<String> text(List<Trace.TracedStep> run, List<Trace.TracedStep> single) {
    return text(
        ImmutableList.copyOf(Iterables.concat(run, single)),
        ImmutableSortedMap.of(
            TraceHeader.PART,
            "machine",
            TraceHeader.SINGLE_STEPS,
            Integer.toString(run.size() + 1)));
  }

  private static List<String> text(
      List<Trace.TracedStep> steps, ImmutableSortedMap<String, String> constants) {
    List<String> lines = new ArrayList<>();
    TraceHeader header =
        new TraceHeader(
            TraceHeader.VERSION,
            steps.getFirst().machine(),
            "example",
            0,
            Names.count(3).all(),
            constants);
    steps.forEach(new TraceWriter(header, lines::add)::stepped);
    return lines;
  }
}
