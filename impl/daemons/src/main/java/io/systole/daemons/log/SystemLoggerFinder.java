package io.systole.daemons.log;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the JDK's own logging to {@code java.util.logging}, as the JDK would by default.
 *
 * <p>This class exists for speed. At start and at exit, the JDK searches the class path for a
 * logger finder, and opening every jar takes up to 0.2 s. The search goes on until it has seen a
 * second finder, and also a second jar that names a finder. To end it early, the first jar of the
 * class path names two finders, and the second jar names one.
 */
public class SystemLoggerFinder extends System.LoggerFinder {

  /** An unused finder, so that the JDK's search for a second finder ends in the first jar. */
  public static final class Second extends SystemLoggerFinder {}

  @Override
  public System.Logger getLogger(String name, Module module) {
    return new Forwarder(name);
  }

  private record Forwarder(String getName) implements System.Logger {

    /** Drops the JDK's debug messages, so that a command need not load a log manager. */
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
