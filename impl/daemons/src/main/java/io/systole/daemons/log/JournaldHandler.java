package io.systole.daemons.log;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.logging.ErrorManager;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Copies a log to systemd's journal. It never blocks, and drops lines if the journal is slow. */
public final class JournaldHandler extends Handler {
  /** The socket on which journald accepts streams of lines. */
  public static final Path SOCKET = Path.of("/run/systemd/journal/stdout");

  /**
   * The header of journald's stream. Its lines set the name, the unit and the default priority,
   * enable a priority prefix on each log line, and turn forwarding off.
   */
  private static final String HEADER = "systole\n\n6\n1\n0\n0\n0\n";

  private final SocketChannel journal;

  private JournaldHandler(SocketChannel journal) {
    this.journal = journal;
    setFormatter(new LogSetup.Line());
  }

  public static void attach(Path socket, Logger log) {
    try {
      SocketChannel journal = SocketChannel.open(UnixDomainSocketAddress.of(socket));
      journal.configureBlocking(false);
      journal.write(StandardCharsets.UTF_8.encode(HEADER));
      log.addHandler(new JournaldHandler(journal));
    } catch (IOException e) {
      log.warning("the log goes to its file alone, since the journal does not answer: " + e);
    }
  }

  @Override
  public synchronized void publish(LogRecord record) {
    String line = getFormatter().format(record);
    String priority = record.getLevel().intValue() >= Level.WARNING.intValue() ? "<4>" : "<6>";
    try {
      journal.write(
          StandardCharsets.UTF_8.encode(priority + line.substring(line.indexOf(' ') + 1)));
    } catch (IOException e) {
      reportError("the journal takes no more lines", e, ErrorManager.WRITE_FAILURE);
    }
  }

  @Override
  public void flush() {
    // Nothing is buffered.
  }

  @Override
  public void close() {
    // Stay open: a process writes its last lines after its handlers are closed.
  }
}
