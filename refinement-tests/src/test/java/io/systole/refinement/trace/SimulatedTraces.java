package io.systole.refinement.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.run.ClusterRunCheck;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceProblem;
import io.systole.kernel.trace.TraceWriter;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The traces of simulated clusters, as text. */
final class SimulatedTraces {
  private SimulatedTraces() {}

  static List<Trace.TracedStep> steps(SimulationOptions options) {
    List<Trace.TracedStep> steps = new ArrayList<>();
    Trace trace = steps::add;
    var _ = new Simulation(options.withTrace(trace)).run();
    return steps;
  }

  /** The steps of executors and controllers without their states, which are most of a text. */
  static List<Trace.TracedStep> ordersAndResults(Consumer<Trace> run) {
    List<Trace.TracedStep> steps = new ArrayList<>();
    run.accept(step -> {
      if (step.machine().equals("Executor") || step.machine().equals("Controller")) {
        steps.add(
            new Trace.TracedStep(
                step.machine(),
                step.node(),
                step.incarnation(),
                step.seq(),
                step.event(),
                step.cause(),
                step.sends(),
                "",
                "",
                step.effects(),
                step.refusal()));
      }
    });
    return steps;
  }

  static List<Trace.TracedStep> ordersAndResults(SimulationOptions options) {
    return ordersAndResults(trace -> {
      var _ = new Simulation(options.withTrace(trace)).run();
    });
  }

  /** The problems of a run that concern promise 1. */
  static List<String> runsTwice(Map<String, List<String>> files) throws JsonException {
    return ClusterRunCheck.of(files).values().stream()
        .map(TraceProblem::detail)
        .filter(detail -> detail.startsWith("promise 1:"))
        .toList();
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
            NodeNumbering.count(3).all(),
            constants);
    steps.forEach(new TraceWriter(header, lines::add)::stepped);
    return lines;
  }
}
