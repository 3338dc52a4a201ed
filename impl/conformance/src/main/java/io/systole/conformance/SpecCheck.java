package io.systole.conformance;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.binding.CibByDigestBinding;
import io.systole.conformance.binding.ElectionBinding;
import io.systole.conformance.binding.FencingBinding;
import io.systole.conformance.binding.FencingTlaValues;
import io.systole.conformance.binding.JoinBinding;
import io.systole.conformance.binding.LedgerBinding;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.RecordToTlaConverter;
import io.systole.conformance.binding.SpecificationBinding;
import io.systole.conformance.binding.TransitionBinding;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceProblem;
import io.systole.kernel.trace.TraceReader;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks one trace, which {@link TraceReader} has accepted, against the specifications. */
public final class SpecCheck {

  private final Specifications specifications;
  private final TraceRecordReader values = new TraceRecordReader();
  private final ImmutableSortedSet<NodeName> expected;
  private final Map<String, Object> states = new HashMap<>();
  private final List<TraceProblem> problems = new ArrayList<>();
  private long checked;
  private long unspecified;

  /**
   * The result of the check.
   *
   * @param checked the number of steps that were compared with a specification
   * @param unspecified the number of steps skipped because their specification does not cover them
   */
  public record Report(long checked, long unspecified, ImmutableList<TraceProblem> problems) {}

  private record Refused(String name) implements Refusal {}

  SpecCheck(Specifications specifications, Json.Members header) {
    this.specifications = specifications;
    this.expected = expected(header);
    values.nodes().addAll(expected);
  }

  /** Checks the trace's steps that belong to the {@code wanted} protocols, and skips the rest. */
  public static Report of(Specifications specifications, Set<Protocol> wanted, List<String> lines)
      throws JsonException {
    SpecCheck check =
        new SpecCheck(specifications, TraceRecordReader.members(Json.parse(lines.getFirst())));
    for (int i = 1; i < lines.size() && check.problems.size() < TraceValidator.MAX_PROBLEMS; i++) {
      Json.Members line = TraceRecordReader.members(Json.parse(lines.get(i)));
      long number = i + 1L;
      protocol(line)
          .filter(wanted::contains)
          .ifPresent(protocol -> check.step(protocol, number, line));
    }
    return check.report();
  }

  /**
   * Converts each step of a trace into a call of the specification's step operator.
   *
   * @throws IllegalArgumentException if a step does not belong to {@code protocol}
   */
  public static ImmutableList<TraceValidator.Question> questions(
      Specifications specifications, Protocol protocol, List<String> lines) throws JsonException {
    SpecCheck check =
        new SpecCheck(specifications, TraceRecordReader.members(Json.parse(lines.getFirst())));
    ImmutableList.Builder<TraceValidator.Question> questions = ImmutableList.builder();
    for (String text : lines.subList(1, lines.size())) {
      Json.Members line = TraceRecordReader.members(Json.parse(text));
      Trace.TracedStep step = check.read(protocol, CanonicalJson.json(line.get("node")), line);
      questions.add(TraceValidator.question(check.form(protocol, step).orElseThrow(), step));
    }
    return questions.build();
  }

  Report report() {
    return new Report(checked, unspecified, ImmutableList.copyOf(problems));
  }

  /** Reads from the trace's header which nodes an election waits for when the cluster starts. */
  static ImmutableSortedSet<NodeName> expected(Json.Members header) {
    Stream<String> names =
        TraceRecordReader.members(header.get("constants")).get(TraceHeader.EXPECTED)
                instanceof Json.Text(String all)
            ? Splitter.on(' ').omitEmptyStrings().splitToStream(all)
            : TraceRecordReader.items(header.get("nodes")).stream()
                .map(node -> CanonicalJson.json(node).replace("\"", ""));
    return ImmutableSortedSet.copyOf(names.filter(NodeName::isValid).map(NodeName::new).toList());
  }

  private static Optional<Protocol> protocol(Json.Members line) {
    return line.get("machine") instanceof Json.Text(String name)
        ? Protocol.named(name)
        : Optional.empty();
  }

  void step(Protocol protocol, long number, Json.Members line) {
    String who = CanonicalJson.json(line.get("node")) + " " + protocol.word();
    String where = who.replace("\"", "") + " " + CanonicalJson.json(line.get("action")) + ": ";
    List<String> differences;
    try {
      differences = differences(protocol, read(protocol, who, line));
    } catch (IllegalArgumentException | ClassCastException e) {
      problems.add(new TraceProblem(TraceProblem.Kind.BAD_SHAPE, number, where + e.getMessage()));
      return;
    } catch (TlcException e) {
      differences = List.of(names().named("the specification has no such step: " + e.getMessage()));
    }
    differences.forEach(one ->
        problems.add(new TraceProblem(TraceProblem.Kind.NOT_AS_SPECIFIED, number, where + one)));
  }

  private Trace.TracedStep read(Protocol protocol, String who, Json.Members line) {
    String life = who + CanonicalJson.json(line.get("incarnation"));
    Object post = values.read(line.get("state"), protocol.states());
    Object before = states.put(life, post);
    return new Trace.TracedStep(
        protocol.machine(),
        (NodeName) values.read(line.get("node"), NodeName.class),
        0,
        0,
        values.variant(
            TraceRecordReader.text(line.get("action")), line.get("args"), protocol.events()),
        new StepCause.Local("trace"),
        ImmutableList.of(),
        before == null ? values.read(line.get("initial"), protocol.states()) : before,
        post,
        TraceRecordReader.items(line.get("effects")).stream()
            .map(effect -> values.read(effect, protocol.effects()))
            .collect(ImmutableList.toImmutableList()),
        line.get("refused") instanceof Json.Text(String name)
            ? Optional.of(new Refused(name))
            : Optional.empty());
  }

  private List<String> differences(Protocol protocol, Trace.TracedStep step) throws TlcException {
    Optional<TraceValidator.Form<?, ?, ?>> form = form(protocol, step);
    if (form.isEmpty()
        || (protocol == Protocol.FENCING && UnspecifiedFencing.has(step))
        || (protocol == Protocol.CIB && UnspecifiedCibSteps.has(step))) {
      unspecified++;
      return List.of();
    }
    checked++;
    return new TraceValidator<>(specifications.evaluator(), form.get()).differences(step);
  }

  private NodeNumbering names() {
    return NodeNumbering.recognisable(ImmutableSortedSet.copyOf(values.nodes()));
  }

  /**
   * Chooses how to convert one step into TLA+ values. Nodes and devices may get other numbers than
   * in the previous step, which is harmless because each step is checked alone.
   */
  private Optional<TraceValidator.Form<?, ?, ?>> form(Protocol protocol, Trace.TracedStep step) {
    NodeNumbering names = names();
    Optional<? extends SpecificationBinding<?, ?, ?>> binding =
        switch (protocol) {
          case ELECTION ->
              Optional.of(new Expecting(new ElectionBinding(names), names.nodes(expected)));
          case JOIN -> Optional.of(new JoinBinding(names));
          case TRANSITION -> Optional.of(new TransitionBinding());
          case CIB ->
              Optional.of(
                  new CibByDigestBinding(
                      names, TraceRecordReader::configuration, values::configuration));
          case FENCING ->
              Optional.of(
                  new FencingBinding(
                      new FencingTlaValues(names, ImmutableList.copyOf(values.devices()))));
          case LEDGER -> LedgerBinding.of((LedgerState) step.pre(), (LedgerEvent) step.event());
          case NODES -> Optional.of(new RecordToTlaConverter(names).binding());
        };
    return binding.map(one -> form(protocol, names, one));
  }

  @SuppressWarnings("unchecked") // the form checks each value against the protocol's classes
  private static <S, E, F> TraceValidator.Form<S, E, F> form(
      Protocol protocol, NodeNumbering names, SpecificationBinding<S, E, F> binding) {
    return new TraceValidator.Form<>(
        protocol.machine() + "Step",
        (Class<S>) protocol.states(),
        (Class<E>) protocol.events(),
        (Class<F>) protocol.effects(),
        names,
        binding);
  }

  /** Adds a value that the specification needs to each event: the nodes awaited at startup. */
  private record Expecting(ElectionBinding binding, Tla expected)
      implements SpecificationBinding<ElectionState, ElectionEvent, ElectionEffect> {

    @Override
    public Tla state(ElectionState state) {
      return binding.state(state);
    }

    @Override
    public Tla event(ElectionEvent event) {
      return ((Tla.Function) binding.event(event)).with("expected", expected);
    }

    @Override
    public Tla effect(ElectionEffect effect) {
      return binding.effect(effect);
    }
  }
}
