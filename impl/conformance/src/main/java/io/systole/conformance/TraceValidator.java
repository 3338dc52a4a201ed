package io.systole.conformance;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.SpecificationBinding;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.kernel.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the steps of running machines against a specification. The specification receives each
 * step's state and event. It must return the same state, effects and refusal as the machine did.
 * Each step must also begin in the state in which the machine's previous step ended.
 *
 * @param <S> states
 * @param <E> events
 * @param <F> effects
 */
public final class TraceValidator<S, E, F> {

  /** The most problems to report. Further problems would add no information. */
  public static final int MAX_PROBLEMS = 20;

  private static final int MAX_KNOWN = 10_000;
  private static final String TAKEN = "Taken";

  private final TlcEvaluator spec;
  private final Form<S, E, F> form;
  private final Map<ImmutableList<Tla>, Tla> known = new HashMap<>();
  private final Map<String, Object> last = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final Multiset<TracedStepKind> kinds = HashMultiset.create();

  /**
   * Describes how a traced step is converted into a call of the specification.
   *
   * @param operator the TLA+ operator that computes a step from a node, a state and an event
   */
  public record Form<S, E, F>(
      String operator,
      Class<S> states,
      Class<E> events,
      Class<F> effects,
      NodeNumbering names,
      SpecificationBinding<S, E, F> binding) {}

  /** A TLA+ operator that computes one step, together with its three arguments. */
  public record Question(String operator, Tla node, Tla state, Tla event) {}

  public TraceValidator(TlcEvaluator spec, Form<S, E, F> form) {
    this.spec = spec;
    this.form = form;
  }

  /** Returns the problems in the steps, if any. An empty trace is a problem. */
  public ImmutableList<String> validate(Iterable<Trace.TracedStep> steps) throws TlcException {
    int count = 0;
    for (Trace.TracedStep step : steps) {
      count++;
      if (problems.size() < MAX_PROBLEMS) {
        check(step, "step " + count + " (" + step.node() + " " + step.event() + "): ");
      }
    }
    if (count == 0) {
      problems.add("the trace is empty");
    }
    return ImmutableList.copyOf(problems);
  }

  /** The number of steps checked so far, per kind of step. */
  public ImmutableMultiset<TracedStepKind> kinds() {
    return ImmutableMultiset.copyOf(kinds);
  }

  private void check(Trace.TracedStep step, String where) throws TlcException {
    String machine = step.machine() + "/" + step.node() + "/" + step.incarnation();
    @Nullable Object before = last.put(machine, step.post());
    if (before == null ? step.seq() != 1 : !before.equals(step.pre())) {
      problems.add(where + "the machine was not left in the state in which this step begins");
      return;
    }
    differences(step).forEach(difference -> problems.add(where + difference));
  }

  /** Lists the differences between a traced step and the specification's result. */
  public ImmutableList<String> differences(Trace.TracedStep traced) throws TlcException {
    ImmutableList<Tla> values = values(form, traced);
    kinds.add(TracedStepKind.of(values.get(1), outcome(traced), TAKEN));
    Tla.Function expected =
        (Tla.Function) answer(form.names().node(traced.node()), values.get(0), values.get(1));
    return Stream.of(
            difference("outcome", expected.get("outcome"), Tla.of(outcome(traced))),
            difference("state", expected.get("to"), values.get(2)),
            difference("effects", expected.get("does"), values.get(3)))
        .flatMap(Optional::stream)
        .map(form.names()::named)
        .collect(ImmutableList.toImmutableList());
  }

  static Question question(Form<?, ?, ?> form, Trace.TracedStep traced) {
    ImmutableList<Tla> values = values(form, traced);
    return new Question(
        form.operator(), form.names().node(traced.node()), values.get(0), values.get(1));
  }

  private static <S, E, F> ImmutableList<Tla> values(Form<S, E, F> form, Trace.TracedStep traced) {
    SpecificationBinding<S, E, F> binding = form.binding();
    S pre = form.states().cast(traced.pre());
    ImmutableList<F> effects =
        traced.effects().stream()
            .map(form.effects()::cast)
            .collect(ImmutableList.toImmutableList());
    Step<S, F> step = new Step<>(form.states().cast(traced.post()), effects, traced.refusal());
    return LargeNumberReplacer.ranked(
        binding.state(pre),
        binding.event(pre, form.events().cast(traced.event()), step),
        binding.state(step.state()),
        Tla.tuple(effects.stream().map(binding::effect).toList()));
  }

  private Tla answer(Tla node, Tla state, Tla event) throws TlcException {
    ImmutableList<Tla> question = ImmutableList.of(node, state, event);
    Tla answer = known.get(question);
    if (answer == null) {
      answer = spec.evaluate(form.operator(), node, state, event);
      if (known.size() < MAX_KNOWN) {
        known.put(question, answer);
      }
    }
    return answer;
  }

  private static String outcome(Trace.TracedStep step) {
    return step.refusal().map(Refusal::name).orElse(TAKEN);
  }

  private static Optional<String> difference(String what, Tla expected, Tla found) {
    if (expected.equals(found)) {
      return Optional.empty();
    }
    List<Tla> path = new ArrayList<>();
    Tla wanted = expected;
    Tla given = found;
    while (wanted instanceof Tla.Function one
        && given instanceof Tla.Function other
        && one.pairs().keySet().equals(other.pairs().keySet())) {
      var first =
          Maps.difference(one.pairs(), other.pairs())
              .entriesDiffering()
              .entrySet()
              .iterator()
              .next();
      path.add(first.getKey());
      wanted = first.getValue().leftValue();
      given = first.getValue().rightValue();
    }
    return Optional.of(
        what + " should be " + wanted + " and is " + given + (path.isEmpty() ? "" : " at " + path));
  }
}
