package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.agents.Output;
import io.systole.xml.Element;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The result of an agent on its way from a remote node. */
class RemoteResultsTest {

  @Test
  void aResultArrivesWithBothStreamsAsItsErrors() {
    Duration took = Duration.ofMillis(12);
    AgentResult sent =
        new AgentResult(
            OperationStatus.TIMEOUT, 1, "slow", new Output("out ", 0), new Output("err", 0), took);

    assertEquals(
        new AgentResult(
            OperationStatus.TIMEOUT, 1, "slow", Output.NONE, new Output("out err", 0), took),
        RemoteResults.read(RemoteResults.write(sent)));
  }

  @ParameterizedTest
  @CsvSource({"0, DONE", "7, NOT_INSTALLED", "-1, ERROR", "1, ERROR", "99, ERROR", "'', ERROR"})
  void anUnfinishedOrUnknownStatusIsAnError(String code, OperationStatus status) {
    AgentResult result = RemoteResults.read(Element.of("lrmd_notify", "lrmd_exec_op_status", code));

    assertEquals(status, result.status());
    assertFalse(result.isOk(), "a missing exit code is no success");
  }
}
