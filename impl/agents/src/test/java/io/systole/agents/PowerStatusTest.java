package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PowerStatusTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DONE    | 0 | Status: ON            | ''                           | ON
          DONE    | 2 | Status: OFF           | ''                           | OFF
          DONE    | 2 | 'login;Status: OFF ;' | InsecureRequestWarning       | OFF
          DONE    | 2 | ''                    | Failed: Cannot open file key | UNCONFIRMED
          DONE    | 2 | ''                    | ''                           | UNCONFIRMED
          DONE    | 2 | ''                    | Status: OFF                  | UNCONFIRMED
          DONE    | 2 | Status: OFFLINE       | ''                           | UNCONFIRMED
          DONE    | 1 | Status: OFF           | ''                           | FAILED
          TIMEOUT | 2 | Status: OFF           | ''                           | FAILED
          """)
  void offNeedsTheExitCodeAndTheLine(
      OperationStatus status, int code, String output, String errors, PowerStatus expected) {
    ProcessOutput lines = new ProcessOutput(output.replace(';', '\n'), 0);
    assertEquals(
        expected,
        PowerStatus.of(
            new AgentResult(status, code, "", lines, new ProcessOutput(errors, 0), Duration.ZERO)));
  }
}
