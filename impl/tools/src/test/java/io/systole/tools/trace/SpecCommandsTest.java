package io.systole.tools.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.ExitCode;
import io.systole.tools.Invocation;
import io.systole.tools.Invocation.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that evaluate specifications, on the examples of {@code traces}. */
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
        answer.text().contains("OK, 200 steps, 0 faults; 200 steps checked"), answer::toString);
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
    assertEquals("election: OK, 200 steps checked\n", answer.text(), answer::toString);
  }

  @Test
  void withAPlantedMistakeItDoesNot(@TempDir Path folder) throws IOException {
    Path wrong = folder.resolve("election.py");
    Files.writeString(
        wrong,
        Files.readString(Path.of(ELECTION)).replace("min(self.members)", "max(self.members)"));
    Answer answer = Invocation.answer("trace", "conform", "election", "python3", wrong.toString());
    assertEquals(ExitCode.DATA, answer.code(), answer::toString);
    assertTrue(answer.text().contains("[\"winner\"]"), answer::toString);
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
