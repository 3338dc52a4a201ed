package io.systole.daemons.runtime;

import com.google.common.base.Ascii;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Records a role's warnings and errors in the event journal. They go to separate files, so that a
 * flood of warnings displaces no other event.
 */
final class WarningEventRecorder extends Handler {

  private static final int MAX_MESSAGE_CHARS = 1000;

  private final Formatter messages = new SimpleFormatter();
  private final Logger log;
  private final EventJournal journal;

  private WarningEventRecorder(RoleContext context) {
    this.log = context.log();
    this.journal = context.platform().journal(context.role() + "-problems");
  }

  static WarningEventRecorder attach(RoleContext context) {
    WarningEventRecorder recorder = new WarningEventRecorder(context);
    context.log().addHandler(recorder);
    return recorder;
  }

  @Override
  public void publish(LogRecord line) {
    int level = line.getLevel().intValue();
    if (level >= Level.WARNING.intValue()) {
      String message = String.valueOf(messages.formatMessage(line));
      journal.record(
          new ClusterEvent.ProblemLogged(
              level >= Level.SEVERE.intValue(), Ascii.truncate(message, MAX_MESSAGE_CHARS, "...")));
    }
  }

  @Override
  public void flush() {
    // Nothing to flush: the event journal writes each event as soon as it can.
  }

  @Override
  public void close() {
    log.removeHandler(this);
    journal.close();
  }
}
