package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes every role in a test's process validate its own messages, and fails the test if one
 * violates its grammar. JUnit finds this extension by itself.
 */
public final class StrictMessages implements BeforeAllCallback, AfterEachCallback {

  private static final Violations VIOLATIONS = new Violations();
  private static final Logger ROOT = Logger.getLogger("");

  /** Collects the logged violations until they are drained. */
  private static final class Violations extends Handler {

    private final SimpleFormatter formatter = new SimpleFormatter();
    private final List<String> found = new ArrayList<>();

    @Override
    public void publish(LogRecord record) {
      Object[] parameters = record.getParameters();
      if (parameters != null
          && parameters.length > 0
          && MessageGrammar.VIOLATION.equals(parameters[0])) {
        String message = formatter.formatMessage(record);
        synchronized (found) {
          found.add(message);
        }
      }
    }

    ImmutableList<String> drain() {
      synchronized (found) {
        ImmutableList<String> drained = ImmutableList.copyOf(found);
        found.clear();
        return drained;
      }
    }

    @Override
    public void flush() {
      // Nothing is held back.
    }

    @Override
    public void close() {
      // It lasts as long as the process.
    }
  }

  /** Returns and clears the violations so far, for a test that expects some. */
  static ImmutableList<String> drain() {
    return VIOLATIONS.drain();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    System.setProperty("systole.messages", "strict");
    ROOT.removeHandler(VIOLATIONS);
    ROOT.addHandler(VIOLATIONS);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    List<String> violations = drain();
    if (!violations.isEmpty()) {
      throw new AssertionError(String.join("\n", violations));
    }
  }
}
