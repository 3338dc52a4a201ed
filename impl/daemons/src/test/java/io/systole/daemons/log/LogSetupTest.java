package io.systole.daemons.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.roles.Timeouts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class LogSetupTest {

  private static String line(String message, Object... parameters) {
    LogRecord entry = new LogRecord(Level.WARNING, message);
    entry.setLoggerName("io.systole.cib@node1");
    entry.setParameters(parameters);
    return new LogSetup.Line().format(entry);
  }

  @Test
  void aUserNameCanNotForgeALine() {
    String forged = "ann\n2026-01-01T00:00:00.000Z INFO  cib@node1: all is well\r\u001b[2J";
    String line = line("''{0}'' may not log in", forged);
    assertEquals(line.length() - 1, line.indexOf('\n'));
    assertTrue(line.contains("'ann\\n2026-"), line);
    assertTrue(line.endsWith("all is well\\r\\u001b[2J' may not log in\n"), line);
  }

  @Test
  void anExceptionSpeaksOnOneLineToo() {
    LogRecord entry = new LogRecord(Level.SEVERE, "it failed");
    entry.setThrown(new IllegalStateException("agent said \u009b31m\nERROR"));
    String text = new LogSetup.Line().format(entry);
    assertTrue(text.contains("agent said \\u009b31m\\nERROR\n"), text);
  }

  @Test
  @Timeout(Timeouts.HANG_SECONDS)
  void aLogThatHangsStopsNobodyAndReportsItsLoss() {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    Semaphore disk = new Semaphore(0);
    LogWriter writer =
        new LogWriter(() -> {
          disk.acquireUninterruptibly();
          return file;
        });
    String third = "x".repeat(LogWriter.MAX_WAITING_BYTES / 3);
    for (int i = 0; i < 200; i++) {
      writer.publish(new LogRecord(Level.INFO, i < 5 ? third : "short"));
    }
    disk.release();
    while (!file.toString(StandardCharsets.UTF_8).contains("short")) {
      writer.flush();
    }
    assertTrue(file.toString(StandardCharsets.UTF_8).contains(": 3 lines of this log were lost"));
  }

  @Test
  void lettersOfAllLanguagesStay() {
    assertTrue(line("{0}", "Größe 漢字 e\u0301").endsWith(": Größe 漢字 e\u0301\n"));
  }
}
