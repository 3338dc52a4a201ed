package io.systole.refinement.trace;

import static io.systole.refinement.trace.SimulatedTraces.steps;
import static io.systole.refinement.trace.SimulatedTraces.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import io.systole.cib.CibVersion;
import io.systole.conformance.Protocol;
import io.systole.conformance.SpecCheck;
import io.systole.conformance.Specifications;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceProblem;
import io.systole.kernel.trace.TraceReader;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.Vote;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.refinement.election.ElectionTraceTest;
import io.systole.simulation.FaultKind;
import io.systole.simulation.FaultOptions;
import io.systole.simulation.SimulationOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The files of {@code traces/suite} are what today's machines do, and the specifications pass the
 * good ones and refuse the others. {@code -Dsystole.traces.write=true} writes them anew, with
 * {@code -Dsystole.protocol=join,cib} those of these protocols.
 */
class ExampleTracesTest {

  private static final Path SUITE = Path.of("..", "traces", "suite");
  private static final boolean WRITE = Boolean.getBoolean("systole.traces.write");
  private static final int MAX_STEPS = 200;

  /** The simulated run has crashes, fencings, killed daemons and changes of the configuration. */
  private static final SimulationOptions RUN =
      SimulationOptions.of(3)
          .with(
              FaultOptions.of(
                  Duration.ofSeconds(4),
                  FaultKind.NODE_CRASH,
                  FaultKind.DAEMON_KILL,
                  FaultKind.MESSAGE_LOSS,
                  FaultKind.CONFIGURATION_CHANGE));

  @BeforeAll
  static void writeIfWanted() throws IOException, TlcException, JsonException {
    if (WRITE) {
      try (DroppedGuards guards = DroppedGuards.open()) {
        write(guards);
      }
    }
  }

  @ParameterizedTest
  @FieldSource("io.systole.conformance.Protocol#IN_SUITE")
  void theSchemaIsThatOfTheMachine(Protocol protocol) throws IOException {
    Path file = SUITE.resolve(protocol.word()).resolve("schema.json");
    if (WRITE) {
      Files.createDirectories(SUITE.resolve(protocol.word()));
      Files.writeString(file, ProtocolSchema.of(protocol));
    }
    assertEquals(ProtocolSchema.of(protocol), Files.readString(file));
  }

  @Test
  @Tag("slow")
  void goodExamplesPassAndBadOnesAreRefusedAtTheirLastStep() throws Exception {
    try (Specifications specifications = Specifications.open()) {
      for (Protocol protocol : Protocol.IN_SUITE) {
        assertEquals(List.of(), problems(specifications, example(protocol, "good")));
        List<String> bad = example(protocol, "bad");
        List<TraceProblem> found = problems(specifications, bad);
        assertEquals(
            List.of(List.of(TraceProblem.Kind.NOT_AS_SPECIFIED, (long) bad.size())),
            found.stream().map(one -> List.of(one.kind(), one.line())).distinct().toList(),
            () -> protocol + ": " + found);
      }
    }
  }

  /** A program without a guard takes the steps of the specification without that guard. */
  @Test
  @Tag("slow")
  void theSuiteNoticesEachDroppedGuard() throws Exception {
    try (DroppedGuards guards = DroppedGuards.open()) {
      List<String> unnoticed = new ArrayList<>();
      for (Protocol protocol : Protocol.IN_SUITE) {
        guards
            .unnoticed(protocol, example(protocol, "good"))
            .forEach(guard -> unnoticed.add(protocol.word() + " " + guard));
      }
      assertEquals(
          List.of(), unnoticed, "write the suite anew, or sample more steps in SampledModels");
    }
  }

  /** Whole runs go through their text, as the traces of real daemons do. */
  @ParameterizedTest
  @ValueSource(longs = {1, 7})
  @Tag("slow")
  void theTraceOfASimulatedClusterIsAsSpecified(long seed) throws Exception {
    List<String> lines =
        text(
            steps(SimulationOptions.of(seed)).stream()
                .filter(step -> Protocol.named(step.machine()).isPresent())
                .toList());
    try (Specifications specifications = Specifications.open()) {
      SpecCheck.Report report = SpecCheck.of(specifications, EnumSet.allOf(Protocol.class), lines);
      assertEquals(List.of(), report.problems());
      assertTrue(report.checked() > 500, report::toString);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ELECTION, VoteDelivered, '\"seen\":{\"number\":', '\"seen\":{\"number\":9'",
    "CIB, ChangeProposed, '<', '<x'",
    "FENCING, AgentFinished, SUCCEEDED, FAILED"
  })
  void anAlteredArgumentBreaksTheDigestOfItsStep(
      Protocol protocol, String action, String from, String to) throws IOException {
    List<String> lines = new ArrayList<>(example(protocol, "good"));
    int at = Iterables.indexOf(lines, line -> line.contains("\"action\":\"" + action + "\""));
    lines.set(at, lines.get(at).replaceFirst(Pattern.quote(from), to));
    assertEquals(
        List.of(TraceProblem.Kind.WRONG_DIGEST),
        TraceReader.read(lines).problems().stream().map(TraceProblem::kind).toList());
  }

  private static List<String> example(Protocol protocol, String name) throws IOException {
    return Files.readAllLines(SUITE.resolve(protocol.word()).resolve(name + ".ndjson"));
  }

  private static List<TraceProblem> problems(Specifications specifications, List<String> lines)
      throws JsonException {
    assertEquals(List.of(), TraceReader.read(lines).problems());
    return SpecCheck.of(specifications, EnumSet.allOf(Protocol.class), lines).problems();
  }

  private static void write(DroppedGuards guards) throws IOException, TlcException, JsonException {
    List<Trace.TracedStep> all = steps(RUN);
    String wanted = System.getProperty("systole.protocol", "");
    for (Protocol protocol : Protocol.IN_SUITE) {
      if (!wanted.isEmpty() && !wanted.contains(protocol.word())) {
        continue;
      }
      List<Trace.TracedStep> own =
          (protocol == Protocol.ELECTION ? ElectionTraceTest.randomRun() : all)
              .stream()
                  .filter(step -> Protocol.named(step.machine()).equals(Optional.of(protocol)))
                  .toList();
      NodeName busy = Iterables.find(own, step -> forgery(step).isPresent()).node();
      List<Trace.TracedStep> good =
          own.stream()
              .filter(step -> protocol == Protocol.ELECTION || step.node().equals(busy))
              .limit(protocol == Protocol.TRANSITION ? MAX_STEPS / 10 : MAX_STEPS)
              .toList();
      Path folder = Files.createDirectories(SUITE.resolve(protocol.word()));
      Files.write(folder.resolve("good.ndjson"), text(good, SingleSteps.of(protocol, guards)));
      Files.write(folder.resolve("bad.ndjson"), text(forged(good)));
    }
  }

  /** The steps up to the first that can be given a wrong event, whose digests are all right. */
  private static List<Trace.TracedStep> forged(List<Trace.TracedStep> good) {
    int at = Iterables.indexOf(good, step -> forgery(step).isPresent());
    Trace.TracedStep step = good.get(at);
    List<Trace.TracedStep> bad = new ArrayList<>(good.subList(0, at));
    bad.add(
        new Trace.TracedStep(
            step.machine(),
            step.node(),
            step.incarnation(),
            step.seq(),
            forgery(step).orElseThrow(),
            step.cause(),
            step.sends(),
            step.pre(),
            step.post(),
            step.effects(),
            step.refusal()));
    return bad;
  }

  /** Another vote, another epoch, a failure in place of a success, a change that is not stored. */
  private static Optional<Object> forgery(Trace.TracedStep step) {
    Epoch other = new Epoch(99, step.node());
    return Optional.ofNullable(
        switch (step.refusal().isPresent() ? "refused" : step.event()) {
          case ElectionEvent.VoteDelivered(NodeName sender, Vote vote) ->
              new ElectionEvent.VoteDelivered(sender, new Vote(vote.round(), other));
          case JoinEvent.Synchronised _ -> new JoinEvent.Synchronised(other);
          case TransitionEvent.ActionEnded(long transition, int action, boolean succeeded) ->
              new TransitionEvent.ActionEnded(transition, action, !succeeded);
          case CibEvent.Delivered(NodeName sender, CibMessage.Persisted stored)
              when step.effects().stream().anyMatch(CibEffect.TellChanged.class::isInstance) ->
              new CibEvent.Delivered(
                  sender,
                  new CibMessage.Persisted(
                      stored.epoch(), new CibVersion(0, 0, 0), stored.digest()));
          case FencingEvent.AgentFinished ended ->
              new FencingEvent.AgentFinished(ended.call(), AgentOutcome.TIMED_OUT, "");
          default -> null;
        });
  }
}
