package io.systole.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.trace.TraceProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The suite with the real specification, and with programs that answer from the example. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SuiteRunnerTest {
  private static final String REPLAY =
      "while read -r question && read -r answer <&3; do printf '%s\\n' \"$answer\"; done 3<\"$0\"";

  private Specifications specifications;

  @BeforeAll
  void open() throws TlcException {
    specifications = Specifications.open();
  }

  @AfterAll
  void close() throws TlcException {
    specifications.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "NOT_VOTING"    | null           | NOT_AS_SPECIFIED | outcome should be
          "hurried":false | "hurried":true | NOT_AS_SPECIFIED | hurried
          "effects":[]    | "effects":[1]  | BAD_SHAPE        | 1 is no object
          "hurried":false | "hurried":7    | BAD_SHAPE        | 7 is no truth value
          """)
  void theSuiteEndsAtTheFirstWrongAnswer(
      String right, String wrong, TraceProblem.Kind kind, String detail, @TempDir Path folder)
      throws IOException {
    List<String> answers = answers();
    answers.set(1, answers.get(1).replace(right, wrong));
    SpecCheck.Report report = replay(folder, answers);
    assertEquals(1, report.problems().size(), report::toString);
    assertEquals(kind == TraceProblem.Kind.BAD_SHAPE ? 1 : 2, report.checked());
    TraceProblem problem = report.problems().getFirst();
    assertEquals(kind, problem.kind());
    assertEquals(3, problem.line());
    assertTrue(problem.detail().contains(detail), problem::detail);
  }

  @ParameterizedTest
  @CsvSource({
    "read q, it has ended",
    "read q; echo [], no JSON object",
    "read q; echo hello, an answer is no JSON:"
  })
  void aProgramWithoutAnAnswerFails(String program, String reason) {
    IOException failure =
        assertThrows(
            IOException.class,
            () -> SuiteRunner.run(specifications, Protocol.ELECTION, List.of("sh", "-c", program)));
    assertTrue(String.valueOf(failure.getMessage()).contains(reason), failure::getMessage);
  }

  @Test
  @Tag("slow")
  void theWaitForAnAnswerEndsAlsoIfAChildOfTheProgramHangs() {
    List<String> wrapper = List.of("sh", "-c", "sleep 310; true");
    IOException failure =
        assertThrows(
            IOException.class,
            () ->
                SuiteRunner.run(specifications, Protocol.ELECTION, wrapper, Duration.ofSeconds(1)));
    assertEquals("it has ended, or has not written a line within 1 s", failure.getMessage());
  }

  private static List<String> answers() throws IOException {
    return new ArrayList<>(
        Specifications.text("suite/election/good.ndjson").lines().skip(1).toList());
  }

  private SpecCheck.Report replay(Path folder, List<String> answers) throws IOException {
    Path file = Files.write(folder.resolve("answers"), answers);
    return SuiteRunner.run(
        specifications, Protocol.ELECTION, List.of("sh", "-c", REPLAY, file.toString()));
  }
}
