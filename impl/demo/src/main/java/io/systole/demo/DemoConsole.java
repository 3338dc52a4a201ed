package io.systole.demo;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import io.systole.tools.command.Terminal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The web console of the demonstration. It runs in this process, and ends with the process. */
final class DemoConsole implements AutoCloseable {

  private static final Duration OPENING = Duration.ofSeconds(30);

  /** How long a person can look at the healthy cluster in the browser before the failover. */
  private static final Duration LOOKING = Duration.ofSeconds(5);

  /** The console's logger. It is limited to warnings, so that logins do not clutter the output. */
  private static final Logger LOG = Logger.getLogger(Console.class.getPackageName());

  private final Terminal terminal;
  private Optional<Console> console = Optional.empty();
  private String hint = "";

  DemoConsole(Terminal terminal) {
    this.terminal = terminal;
  }

  /** Starts the console for a node, prints its login URL, and waits a while for a login. */
  void open(LocalNode node) throws AdminException {
    LOG.setLevel(Level.WARNING);
    Console started =
        Console.start(
            new Settings(
                node.configuration(),
                Optional.empty(),
                HostAndPort.fromParts("127.0.0.1", 0),
                ImmutableList.of(),
                Optional.empty()));
    console = Optional.of(started);
    hint = "systole console link --config " + node.configuration();
    terminal.line(
        "Watch the failover in a browser: " + started.link(System.getProperty("user.name")));
    if (terminal.interactive()) {
      terminal.line("It begins when you open the link, or in " + OPENING.toSeconds() + " s.");
      if (started.awaitLogin(OPENING)) {
        boolean _ = Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1), LOOKING);
      }
    }
  }

  /** The command that prints another login link. */
  String hint() {
    return hint;
  }

  @Override
  public void close() {
    console.ifPresent(Console::close);
  }
}
