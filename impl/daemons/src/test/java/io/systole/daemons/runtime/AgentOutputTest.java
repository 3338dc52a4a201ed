package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.agents.ProcessOutput;
import io.systole.daemons.log.AgentLog;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

/** {@link AgentLog} and {@link AgentOutputRedactor}. */
final class AgentOutputTest {

  private final List<String> lines = new ArrayList<>();
  private final AgentLog log = new AgentLog(recorder());

  private Logger recorder() {
    Logger logger = Logger.getAnonymousLogger();
    logger.setFilter(entry -> !lines.add(new SimpleFormatter().formatMessage(entry)));
    return logger;
  }

  @Test
  void oneRunLogsABoundedText() {
    log.write("a", new ProcessOutput("line\n".repeat(500) + "x".repeat(5000), 0));
    assertEquals(AgentLog.MAX_LINES + 1, lines.size());
    assertEquals("a stderr: (earlier output is left out)", lines.getFirst());
    assertEquals("a stderr: ".length() + AgentLog.MAX_LINE, lines.getLast().length());
  }

  @Test
  void aMonitorDoesNotRepeatItself() {
    for (String text : List.of("10:01 slow", "10:02 slow", "", "10:04 slow", "10:05 full")) {
      log.writeIfNew("a", new ProcessOutput(text, 0));
    }
    assertEquals(
        List.of("a stderr: 10:01 slow", "a stderr: 10:04 slow", "a stderr: 10:05 full"), lines);
  }

  @Test
  void secretsAreHiddenAlsoIfShortOrOfManyLinesOrCut() {
    AgentOutputRedactor secrets =
        AgentOutputRedactor.of(
            Map.of("key", Secrets.ELSEWHERE),
            Map.of("key", "first.*half\nsecond half", "passwd", "a", "ip", "host"));
    AgentResult hidden = secrets.hiddenIn(result("a bad host: first.*half\nsecond half", 0));
    assertEquals("(hidden) bad host: (hidden)\n(hidden)", hidden.errors().text());
    assertEquals(hidden.errors().text(), hidden.reason());
    String cut = secrets.hiddenIn(result("cond half is wrong; the end", 9)).errors().text();
    assertFalse(cut.contains("half"), cut);
    assertTrue(cut.endsWith("the end"), cut);
  }

  private static AgentResult result(String text, long dropped) {
    return new AgentResult(
        OperationStatus.DONE,
        1,
        text,
        ProcessOutput.NONE,
        new ProcessOutput(text, dropped),
        Duration.ZERO);
  }
}
