package io.systole.tools.pacemaker.monitor;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.scheduler.display.StatusDisplayInputs;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.PacemakerXmlResultWriter;
import io.systole.tools.pacemaker.monitor.MonitorOptions.Format;
import io.systole.tools.status.StatusCommand;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.util.Objects;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_mon}: shows the nodes, and where the resources run. */
public final class MonitorTool implements PacemakerCommand {

  /** Nagios treats exit status 2 as "critical". */
  private static final ExitCode NAGIOS_CRITICAL = ExitCode.INVALID_PARAMETER;

  @Override
  public String name() {
    return "crm_mon";
  }

  @Override
  public String summary() {
    return "Show the nodes and what runs where: at each change until Ctrl-C, or once.";
  }

  @Override
  public Options options() {
    return MonitorOptions.all();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    return answer(context, line, name());
  }

  @Override
  public ExitCode answer(Context context, CommandLine line, String request) throws AdminException {
    context.noArguments(line);
    MonitorDisplay display =
        new MonitorDisplay(
            MonitorOptions.format(line),
            MonitorOptions.request(line),
            MonitorPage.of(line),
            request);
    try {
      return run(context, line, display);
    } catch (AdminException e) {
      AdminException told = isAbsence(e) ? absent(e) : e;
      if (display.format() == Format.SIMPLE) {
        context.terminal().line("CLUSTER CRIT: Connection to cluster failed: " + e.getMessage());
        return NAGIOS_CRITICAL;
      }
      if (display.format() != Format.XML) {
        throw told;
      }
      PacemakerXmlResultWriter.printFailure(
          context, ImmutableList.of(), ExitCode.of(told), Objects.toString(told.getMessage(), ""));
      return ExitCode.of(told);
    }
  }

  /** Whether the error means an unreachable cluster, rather than a refused request. */
  private static boolean isAbsence(AdminException e) {
    return e.kind() == Kind.UNAVAILABLE || e.kind() == Kind.CONFIGURATION;
  }

  private static AdminException absent(AdminException cause) {
    return new AdminException(
        Kind.DISCONNECTED,
        "Error: cluster is not available on this node: " + cause.getMessage(),
        cause.remedy());
  }

  private static ExitCode run(Context context, CommandLine line, MonitorDisplay display)
      throws AdminException {
    if (line.hasOption("daemonize")) {
      CrmMonDaemonMode daemon = new CrmMonDaemonMode(context, line, display);
      return line.hasOption("foreground") ? daemon.run() : daemon.detach();
    }
    String file = line.getOptionValue("xml-file", "");
    if (!file.isEmpty()
        || context.isOfFile()
        || !context.environment(CibAccess.PORT_VARIABLE).isEmpty()) {
      CibAccess named = file.isEmpty() ? context.cib() : CibAccess.ofFile(file);
      StatusDisplayInputs source = StatusDisplayInputs.ofFile(ZoneId.systemDefault());
      return display.draw(
          context.terminal(), MonitorDisplay.displayed(named, named.query("")), source);
    }
    CibAccess access = context.cib();
    if (isWatched(line)) {
      return StatusCommand.watch(
          context,
          cib -> {
            StatusDisplayInputs source = display.ofCluster(context);
            Element shown = MonitorDisplay.displayed(access, cib);
            context.terminal().clear();
            display.draw(context.terminal(), shown, source);
            context.terminal().line("");
          });
    }
    Element cib = MonitorDisplay.displayed(access, access.query(""));
    return display.draw(context.terminal(), cib, display.ofCluster(context));
  }

  private static boolean isWatched(CommandLine line) {
    return !line.hasOption("one-shot")
        && !line.hasOption("output-as")
        && !line.hasOption("as-xml")
        && !line.hasOption("simple-status")
        && line.getOptionValue(PacemakerOptions.OUTPUT_TO, "-").equals("-");
  }
}
