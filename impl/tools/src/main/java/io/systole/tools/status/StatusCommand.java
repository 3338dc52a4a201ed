package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.status.DaemonStatus;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.JsonOutput;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.PointInTimeCommand;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.tools.report.PastTimeOptions;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.cli.CommandLine;
import org.jspecify.annotations.Nullable;

/** {@code systole status}: shows the nodes, and where the resources run. */
public final class StatusCommand implements ReadingCommand<StatusReport>, PointInTimeCommand {
  /** How often {@code --watch} refreshes the elapsed times of running operations. */
  private static final Duration REDRAW = Duration.ofSeconds(5);

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  @Override
  public Usage usage() {
    return new Usage("status", "", "Show the nodes and what runs where")
        .example("", "shows the cluster once")
        .example("--watch", "shows it anew at each change, until Ctrl-C")
        .example("--at 14:05", "shows it as it was then")
        .example("--output-as=xml", "shows it for programs")
        .option(OutputFormat.option())
        .flag('w', "watch", "Go on showing the status at each change, until Ctrl-C.")
        .options(PastTimeOptions.all());
  }

  @Override
  public Class<StatusReport> result() {
    return StatusReport.class;
  }

  @Override
  public StatusReport ask(Context context, CommandLine line) throws AdminException {
    return StatusReport.of(context);
  }

  @Override
  public void print(Context context, CommandLine line, StatusReport report) {
    Terminal terminal = context.terminal();
    if (OutputFormat.isXml(line)) {
      var alerts = report.daemons().map(DaemonStatus::alerts).orElse(ImmutableList.of());
      terminal.document(Xml.writeIndented(SummaryXml.of(report.cluster(), alerts)));
    } else {
      StatusReportText.lines(report, terminal, ZoneId.systemDefault()).forEach(terminal::line);
    }
  }

  @Override
  public ReadingCommand<?> past() {
    return new PastStatusCommand(usage());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (PastTimeOptions.isAsked(line, "watch")) {
      return past().run(context, line);
    }
    if (!line.hasOption("watch")) {
      return ReadingCommand.super.run(context, line);
    }
    OutputFormat.check(this, line);
    if (OutputFormat.isXml(line)) {
      throw AdminException.usage("--watch shows text or JSON", "Leave --output-as=xml out.");
    }
    Screen screen = new Screen(context, line);
    return watch(context, screen, screen::renew);
  }

  /** Displays the cluster's status from a CIB. */
  public interface Drawing {
    void draw(Element cib) throws AdminException;
  }

  /** Calls {@code drawing} at each change of the CIB, until the process is stopped. */
  public static ExitCode watch(Context context, Drawing drawing) throws AdminException {
    return watch(context, drawing, () -> {});
  }

  private interface Renewal {
    void run() throws AdminException;
  }

  private static ExitCode watch(Context context, Drawing drawing, Renewal renewal)
      throws AdminException {
    CountDownLatch closed = new CountDownLatch(1);
    AtomicReference<@Nullable AdminException> failure = new AtomicReference<>();
    try (ClusterClient client = context.cluster()) {
      client.watchCib(
          cib -> {
            try {
              drawing.draw(cib);
            } catch (AdminException e) {
              failure.set(e);
              closed.countDown();
            }
          },
          closed::countDown);
      while (!closed.await(REDRAW.toMillis(), TimeUnit.MILLISECONDS)) {
        renewal.run();
      }
      AdminException failed = failure.get();
      if (failed != null) {
        throw failed;
      }
      throw new AdminException(
          Kind.DISCONNECTED,
          "the CIB manager of this node has gone",
          "See 'systole node list' on another node.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.OK;
    }
  }

  private final class Screen implements Drawing {
    private final Context context;
    private final CommandLine line;

    /** The last CIB, if the status shows elapsed times and so needs a periodic redraw. */
    private Optional<Element> timed = Optional.empty();

    Screen(Context context, CommandLine line) {
      this.context = context;
      this.line = line;
    }

    @Override
    public synchronized void draw(Element cib) throws AdminException {
      StatusReport report;
      // Use a new session each time, so that its connections are closed afterwards.
      try (Session session = new Session(context.configurationFile(), context.caller())) {
        report = StatusReport.of(session, session.cib(), cib);
      }
      timed =
          Optional.of(cib)
              .filter(_ -> !JsonOutput.isAsked(line))
              .filter(_ -> !report.progress().running().isEmpty() || !report.problems().isEmpty());
      show(context, line, report);
    }

    synchronized void renew() throws AdminException {
      if (timed.isPresent()) {
        draw(timed.get());
      }
    }
  }

  /** Shows one update of {@code --watch}. Text redraws the screen, and JSON appends a line. */
  private void show(Context context, CommandLine line, StatusReport report) {
    Terminal terminal = context.terminal();
    if (JsonOutput.isAsked(line)) {
      JsonOutput.print(terminal, usage().words(), report, ExitCode.OK);
    } else {
      terminal.clear();
      print(context, line, report);
      terminal.line("");
      terminal.line(terminal.faint("As of " + LocalTime.now(ZoneId.systemDefault()).format(CLOCK)));
    }
    terminal.out().flush();
  }
}
