package io.systole.daemons.log;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the JDK's own logging to {@code java.util.logging}, as the JDK would by default.
 *
 * <p>This class only saves time. At start and at exit, the JDK searches the jars for logger
 * finders. Opening every jar takes up to 0.2 s. The search ends early once it has found two
 * finders, and two jars that declare a finder. So the jar of {@code daemons} declares two finders,
 * and the jar of {@code tools} declares one.
 */
public class SystemLoggerFinder extends System.LoggerFinder {

  /**
   * An unused duplicate that speeds up the start. The JDK opens jars until it has found two logger
   * finders, and this class is the second.
   */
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
