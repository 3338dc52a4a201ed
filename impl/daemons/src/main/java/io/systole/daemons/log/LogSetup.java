package io.systole.daemons.log;

import io.systole.cib.secrets.SecretRedaction;
import io.systole.kernel.PlainText;
import io.systole.posix.PrivateFiles;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Where a process's log goes, and how a line of it looks. */
public final class LogSetup {

  private LogSetup() {}

  /**
   * A log manager that leaves the log open. The JDK's manager closes the log as soon as the process
   * is asked to stop, which would lose the lines about the stop.
   */
  public static final class Manager extends LogManager {

    @Override
    public void reset() {
      // Keep the handlers open. The end of the process closes their files.
    }
  }

  /** Sends all records to standard error and, if given, to the end of a file. */
  public static void configure(Optional<Path> file, Level level) {
    Logger root = Logger.getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    add(root, new LogWriter(() -> new FileOutputStream(FileDescriptor.err)), level);
    file.ifPresent(path -> add(root, new LogWriter(() -> append(path)), level));
    root.setLevel(level);
  }

  /** Waits briefly for pending lines, before the process ends. */
  public static void flush() {
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      handler.flush();
    }
  }

  /** The log of one role of one node. */
  public static Logger of(String node, String role) {
    return Logger.getLogger("io.systole." + role + "@" + node);
  }

  private static void add(Logger root, Handler handler, Level level) {
    handler.setLevel(level);
    root.addHandler(handler);
  }

  private static OutputStream append(Path file) throws IOException {
    PrivateFiles.log(file);
    return Files.newOutputStream(file, StandardOpenOption.APPEND);
  }

  /**
   * Formats time, level, source and message on one line, and a stack trace on the following lines.
   * Text from outside can neither begin a new line nor move the reader's cursor.
   */
  public static final class Line extends Formatter {

    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final String PREFIX = "io.systole.";

    @Override
    public String format(LogRecord record) {
      StringBuilder line = new StringBuilder();
      TIME.formatTo(Instant.ofEpochMilli(record.getMillis()), line);
      line.append(' ').append(word(record.getLevel())).append(' ');
      line.append(PlainText.line(who(record.getLoggerName()))).append(": ");
      line.append(
          PlainText.line(SecretRedaction.STANDARD.text(String.valueOf(formatMessage(record)))));
      Throwable thrown = record.getThrown();
      if (thrown != null) {
        append(thrown, line);
      }
      return line.append('\n').toString();
    }

    private static String word(Level level) {
      int value = level.intValue();
      if (value >= Level.SEVERE.intValue()) {
        return "ERROR";
      }
      if (value >= Level.WARNING.intValue()) {
        return "WARN ";
      }
      return value >= Level.INFO.intValue() ? "INFO " : "DEBUG";
    }

    private static String who(@Nullable String logger) {
      String name = logger == null ? "" : logger;
      return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    }

    private static void append(Throwable thrown, StringBuilder line) {
      Throwable here = thrown;
      String prefix = "\n    ";
      while (here != null) {
        line.append(prefix).append(PlainText.line(SecretRedaction.STANDARD.text(here.toString())));
        for (StackTraceElement frame : here.getStackTrace()) {
          line.append("\n        at ").append(frame);
        }
        here = here.getCause();
        prefix = "\n    caused by ";
      }
    }
  }
}
