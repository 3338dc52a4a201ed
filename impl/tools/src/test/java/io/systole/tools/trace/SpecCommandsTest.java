package io.systole.tools.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceWriter;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.tools.Invocation;
import io.systole.tools.Invocation.Answer;
import io.systole.tools.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that evaluate specifications, on the examples of {@code traces}. */
@Tag("slow")
class SpecCommandsTest {

  private static final Path TRACES = Path.of("..", "..", "traces");
  private static final String ELECTION = TRACES.resolve("examples/election.py").toString();

  private static String example(String name) {
    return TRACES.resolve("suite").resolve(name + ".ndjson").toString();
  }

  @Test
  void aGoodTracePassesAndAForgedVoteIsRefusedWithTheReason() {
    Answer answer =
        Invocation.answer(
            "trace", "validate", "--spec", example("election/good"), example("election/bad"));
    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(
        Pattern.compile("OK, (\\d+) steps, 0 faults; \\1 steps checked")
            .matcher(answer.text())
            .find(),
        answer::toString);
    assertTrue(
        answer.text().contains("\"VoteDelivered\": state should be 99 and is 0"), answer::toString);
  }

  @Test
  void aCheckOfNothingIsNoSuccess() {
    Answer answer =
        Invocation.answer("trace", "validate", "--spec=fencing", example("election/good"));
    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(answer.text().contains("nothing was checked"), answer::toString);
    assertEquals(
        ExitCode.USAGE,
        Invocation.answer("trace", "validate", "--spec=paxos", example("election/good")).code());
  }

  @Test
  void theElectionInPythonConforms() {
    Answer answer = Invocation.answer("trace", "conform", "election", "python3", ELECTION);
    assertTrue(answer.text().matches("election: OK, 2\\d\\d steps checked\n"), answer::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "min(self.members) | max(self.members) | should be n\\d and is n\\d at ..winner",
        "if sender not in self.members | if False | should be .NOT_A_MEMBER"
      })
  void withAPlantedMistakeItDoesNot(String from, String to, String problem, @TempDir Path folder)
      throws IOException {
    Path wrong = folder.resolve("election.py");
    Files.writeString(wrong, Files.readString(Path.of(ELECTION)).replace(from, to));

    Answer answer = Invocation.answer("trace", "conform", "election", "python3", wrong.toString());

    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(Pattern.compile(problem).matcher(answer.text()).find(), answer::toString);
  }

  @Test
  void theFilesOfSingleRolesAreComparedWithEachOther(@TempDir Path folder) throws IOException {
    for (String node : List.of("n1", "n2")) {
      Files.write(folder.resolve(node + ".ndjson"), announcement(new NodeName(node)));
    }

    Answer answer =
        Invocation.answer(
            "trace", "validate", "--spec", folder.toString(), example("transition/bad"));

    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(
        answer
            .text()
            .contains(
                "n2.ndjson:2: NOT_AS_SENT: n2 Controller receives another message than n1 sent in"
                    + " line 2 of "
                    + folder.resolve("n1.ndjson")
                    + ": epoch.number is 2 and not 1"),
        answer::toString);
  }

  /** The node n1 announces the epoch 1, and any other node receives the epoch 2. */
  private static List<String> announcement(NodeName node) {
    NodeName dc = new NodeName("n1");
    MessageId id = new MessageId(dc, 1, 1, 0);
    boolean sends = node.equals(dc);
    List<String> lines = new ArrayList<>();
    new TraceWriter(TraceHeader.ofProcess("Controller", "test", node, List.of(node)), lines::add)
        .stepped(
            new Trace.TracedStep(
                "Controller",
                node,
                1,
                1,
                new ControllerEvent.EpochSeen(new Epoch(2, dc)),
                sends ? new StepCause.Local("test") : new StepCause.Received(id),
                sends ? ImmutableList.of(id) : ImmutableList.of(),
                "state",
                "state",
                sends
                    ? ImmutableList.of(new ControllerEffect.AnnounceEpoch(new Epoch(1, dc)))
                    : ImmutableList.of(),
                Optional.empty()));
    return lines;
  }

  @ParameterizedTest
  @CsvSource({
    "true, has ended|Broken pipe|Stream closed",
    "yes, no JSON",
    "cat, is no",
    "no-such-program, Cannot run"
  })
  void aProgramThatIsNoImplementationIsRefusedWithTheCause(String program, String cause) {
    Answer answer = Invocation.answer("trace", "conform", "election", program);
    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(Pattern.compile(cause).matcher(answer.text()).find(), answer::toString);
  }
}
