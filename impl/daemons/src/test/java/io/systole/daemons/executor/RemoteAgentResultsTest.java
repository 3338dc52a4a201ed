package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.agents.ProcessOutput;
import io.systole.xml.Element;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The result of an agent on its way from a remote node. */
class RemoteAgentResultsTest {

  @Test
  void aResultArrivesWithBothStreamsAsItsErrors() {
    Duration took = Duration.ofMillis(12);
    AgentResult sent =
        new AgentResult(
            OperationStatus.TIMEOUT,
            1,
            "slow",
            new ProcessOutput("out ", 0),
            new ProcessOutput("err", 0),
            took);

    assertEquals(
        new AgentResult(
            OperationStatus.TIMEOUT,
            1,
            "slow",
            ProcessOutput.NONE,
            new ProcessOutput("out err", 0),
            took),
        RemoteAgentResults.read(RemoteAgentResults.write(sent)));
  }

  @ParameterizedTest
  @CsvSource({"0, DONE", "7, NOT_INSTALLED", "-1, ERROR", "1, ERROR", "99, ERROR", "'', ERROR"})
  void anUnfinishedOrUnknownStatusIsAnError(String code, OperationStatus status) {
    AgentResult result =
        RemoteAgentResults.read(Element.of("lrmd_notify", "lrmd_exec_op_status", code));

    assertEquals(status, result.status());
    assertFalse(result.isOk(), "a missing exit code is no success");
  }
}
