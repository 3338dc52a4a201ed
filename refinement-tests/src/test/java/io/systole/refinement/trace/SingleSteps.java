package io.systole.refinement.trace;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.Protocol;
import io.systole.conformance.SpecCheck;
import io.systole.conformance.TraceValidator.Question;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.Refusal;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.JsonException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the single steps of a protocol's suite: one of each kind of step, and for each kind of
 * refused step one per guard that decides it.
 */
final class SingleSteps {
  /** Greater than the incarnations of the run before them. */
  private static final long FIRST_INCARNATION = 1000;

  private final Protocol protocol;
  private final DroppedGuards guards;
  private final List<Trace.TracedStep> chosen = new ArrayList<>();

  private SingleSteps(Protocol protocol, DroppedGuards guards) {
    this.protocol = protocol;
    this.guards = guards;
  }

  static List<Trace.TracedStep> of(Protocol protocol, DroppedGuards guards)
      throws IOException, JsonException, TlcException {
    SingleSteps steps = new SingleSteps(protocol, guards);
    for (List<StepSamples.Sample> kind : SampledModels.of(protocol).byKind()) {
      steps.choose(kind);
    }
    return steps.chosen;
  }

  private void choose(List<StepSamples.Sample> kind) throws JsonException, TlcException {
    Optional<Refusal> refusal = kind.getFirst().step().refusal();
    List<String> open =
        new ArrayList<>(
            refusal.map(why -> guards.refusing(protocol, why.name())).orElse(List.of()));
    int before = chosen.size();
    for (StepSamples.Sample sample : kind) {
      if (open.isEmpty() && chosen.size() > before) {
        return;
      }
      Trace.TracedStep step = traced(sample);
      List<String> lines = SimulatedTraces.text(List.of(step));
      if (isAsSpecified(lines)) {
        Question question =
            SpecCheck.questions(guards.specifications(), protocol, lines).getFirst();
        List<String> noticed = new ArrayList<>();
        for (String guard : open) {
          if (guards.notices(question, guard)) {
            noticed.add(guard);
          }
        }
        if (open.removeAll(noticed) || chosen.size() == before) {
          chosen.add(step);
        }
      }
    }
  }

  /** Some models have other constants, and some samples pair a state with an impossible event. */
  private boolean isAsSpecified(List<String> lines) throws JsonException {
    SpecCheck.Report report = SpecCheck.of(guards.specifications(), EnumSet.of(protocol), lines);
    return report.checked() == 1 && report.problems().isEmpty();
  }

  private Trace.TracedStep traced(StepSamples.Sample sample) {
    return new Trace.TracedStep(
        protocol.machine(),
        sample.node(),
        FIRST_INCARNATION + chosen.size(),
        1,
        sample.event(),
        new StepCause.Local("single step"),
        ImmutableList.of(),
        sample.pre(),
        sample.step().state(),
        sample.step().effects(),
        sample.step().refusal());
  }
}
