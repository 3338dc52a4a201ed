package io.systole.tools.pacemaker.monitor;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InstallationPaths;
import io.systole.cib.alerts.AlertEvent;
import io.systole.cib.alerts.AlertEvents;
import io.systole.scheduler.display.StatusDisplayInputs;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.status.StatusCommand;
import io.systole.xml.Element;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/**
 * {@code crm_mon --daemonize}: keeps a status file up to date, and runs a given program for each
 * new result of an operation. The agent {@code ocf:pacemaker:ClusterMon} uses this mode.
 */
final class CrmMonDaemonMode {
  private static final Duration RECONNECT = Duration.ofSeconds(5);

  private final Context context;
  private final CommandLine line;
  private final MonitorDisplay display;
  private Optional<Set<AlertSource>> known = Optional.empty();

  /** An operation's result. {@code run} distinguishes repeated runs of the same operation. */
  private record AlertSource(AlertEvent event, String run) {}

  CrmMonDaemonMode(Context context, CommandLine line, MonitorDisplay display) {
    this.context = context;
    this.line = line;
    this.display = display;
  }

  /** Starts {@code crm_mon} as a background process, with the same options. */
  ExitCode detach() throws AdminException {
    if (file().isEmpty() && !line.hasOption("external-agent")) {
      throw AdminException.usage(
          "--daemonize has nothing to do", "Give --output-to or --external-agent.");
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "setsid",
                InstallationPaths.home().resolve("bin/crm_mon").toString(),
                "--foreground"));
    for (Option option : line.getOptions()) {
      command.add(
          "--" + option.getLongOpt() + (option.getValue() == null ? "" : "=" + option.getValue()));
    }
    try {
      Process daemon = quiet(command).start();
      try {
        if (line.hasOption("pid-file")) {
          Files.writeString(Path.of(line.getOptionValue("pid-file")), daemon.pid() + "\n");
        }
      } catch (IOException e) {
        daemon.destroy();
        throw e;
      }
      return ExitCode.OK;
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "it can't be started: " + e, "Name another --pid-file.");
    }
  }

  /** Runs until the process is ended, even while the node's daemons are down. */
  ExitCode run() {
    while (true) {
      try (Context round = fresh()) {
        return StatusCommand.watch(round, this::changed);
      } catch (AdminException e) {
        context.terminal().err().println(e.getMessage());
        // Retry after a pause, because nothing announces that the CIB manager is running again.
        LockSupport.parkNanos(RECONNECT.toNanos());
      }
    }
  }

  synchronized void changed(Element cib) throws AdminException {
    try (Context once = fresh()) {
      if (file().isPresent()) {
        write(file().get(), MonitorDisplay.displayed(once.cib(), cib), display.ofCluster(once));
      }
      Set<AlertSource> now = results(cib);
      List<AlertSource> news = List.copyOf(Sets.difference(now, known.orElse(now)));
      known = Optional.of(now);
      if (line.hasOption("external-agent")) {
        for (AlertSource result : news) {
          call(result.event());
        }
      }
    } catch (IOException e) {
      throw new AdminException(Kind.CANNOT_CREATE, e.toString(), "");
    }
  }

  private Context fresh() {
    return Context.of(line, context.terminal(), context::environment, context.request());
  }

  private Optional<Path> file() {
    return Optional.ofNullable(line.getOptionValue(PacemakerOptions.OUTPUT_TO))
        .filter(name -> !name.equals("-"))
        .map(Path::of);
  }

  private void write(Path file, Element cib, StatusDisplayInputs source) throws IOException {
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    display.draw(
        new Terminal(
            new PrintStream(page, true, StandardCharsets.UTF_8), context.terminal().err(), false),
        cib,
        source);
    Files.write(file, page.toByteArray());
  }

  private static Set<AlertSource> results(Element cib) {
    Set<AlertSource> all = new LinkedHashSet<>();
    cib.descendants()
        .filter(element -> element.is("lrm_resource"))
        .forEach(resource ->
            resource
                .children()
                .forEach(entry ->
                    AlertEvents.operation(
                            entry.with("rsc", resource.id()), entry.attribute("on_node", ""))
                        .ifPresent(event ->
                            all.add(
                                new AlertSource(
                                    event,
                                    entry.attribute("transition-magic", "")
                                        + entry.attribute("last-rc-change", ""))))));
    return all;
  }

  private void call(AlertEvent event) throws IOException {
    ProcessBuilder agent = quiet(List.of(line.getOptionValue("external-agent")));
    event
        .variables()
        .forEach(
            (name, value) -> agent.environment().put(name.replace("_alert_", "_notify_"), value));
    agent.environment().put("CRM_notify_recipient", line.getOptionValue("external-recipient", ""));
    Process _ = agent.start();
  }

  private static ProcessBuilder quiet(List<String> command) {
    return new ProcessBuilder(command)
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectErrorStream(true);
  }
}
