package io.systole.daemons.log;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Passes what the JDK logs on to {@code java.util.logging}, as the JDK would by itself. But it
 * first searches the class path for classes like this one, when a process is started and at exit.
 * To open every jar takes up to 0.2 s. The search always looks ahead to the next jar that names
 * such a class, and then for a second class. So the first jar names two, and the second jar names
 * one.
 */
public class SystemLogs extends System.LoggerFinder {

  /** Ends the search, and is never used. */
  public static final class Second extends SystemLogs {}

  @Override
  public System.Logger getLogger(String name, Module module) {
    return new Forwarder(name);
  }

  private record Forwarder(String getName) implements System.Logger {

    /** The JDK's details are not wanted, so that a command need not load a log manager. */
    @Override
    public boolean isLoggable(System.Logger.Level level) {
      return level.getSeverity() >= System.Logger.Level.INFO.getSeverity();
    }

    @Override
    public void log(
        System.Logger.Level level,
        @Nullable ResourceBundle bundle,
        @Nullable String text,
        @Nullable Throwable thrown) {
      if (isLoggable(level)) {
        java.util.logging.Logger.getLogger(getName).logrb(of(level), bundle, text, thrown);
      }
    }

    @Override
    public void log(
        System.Logger.Level level,
        @Nullable ResourceBundle bundle,
        @Nullable String format,
        Object @Nullable ... values) {
      if (isLoggable(level)) {
        java.util.logging.Logger.getLogger(getName).logrb(of(level), bundle, format, values);
      }
    }

    private static java.util.logging.Level of(System.Logger.Level level) {
      return java.util.logging.Level.parse(Integer.toString(level.getSeverity()));
    }
  }
}
