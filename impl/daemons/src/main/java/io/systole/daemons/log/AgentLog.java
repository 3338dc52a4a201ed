package io.systole.daemons.log;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import io.systole.agents.ProcessOutput;
import io.systole.node.secrets.AgentOutputRedactor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Writes the standard error of agents to the node's log, which escapes control characters. Callers
 * remove {@link AgentOutputRedactor secrets} first. Only one event loop may use an instance.
 */
public final class AgentLog {

  /** How many trailing lines of one run are logged. */
  public static final int MAX_LINES = 100;

  /** The most characters of one logged line. */
  public static final int MAX_LINE = 1000;

  /** For how many recurring operations the last output is remembered. */
  private static final int MAX_REMEMBERED = 10_000;

  private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');

  private final Logger log;
  private final LinkedHashMap<String, Integer> lastOutput = new LinkedHashMap<>();

  public AgentLog(Logger log) {
    this.log = log;
  }

  /**
   * Logs the output of one run.
   *
   * @param subject names the run at the start of each line
   */
  public void write(String subject, ProcessOutput errors) {
    List<String> lines = errors.text().lines().filter(line -> !line.isBlank()).toList();
    int from = Math.max(0, lines.size() - MAX_LINES);
    if (from > 0 || errors.dropped() > 0) {
      log.log(Level.INFO, "{0} stderr: (earlier output is left out)", subject);
    }
    for (String line : lines.subList(from, lines.size())) {
      log.log(
          Level.INFO,
          "{0} stderr: {1}",
          new Object[] {subject, Ascii.truncate(line, MAX_LINE, "...")});
    }
  }

  /**
   * Logs the output of a recurring run. Output that differs from the last output only in its
   * numbers, such as times and process ids, is not logged again.
   */
  public void writeIfNew(String subject, ProcessOutput errors) {
    Integer before = lastOutput.remove(subject);
    if (errors.text().isEmpty()) {
      return;
    }
    int now = DIGITS.removeFrom(errors.text()).hashCode();
    lastOutput.putLast(subject, now);
    if (lastOutput.size() > MAX_REMEMBERED) {
      var _ = lastOutput.pollFirstEntry();
    }
    if (before == null || before != now) {
      write(subject, errors);
    }
  }
}
