package io.systole.tools.preflight;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.checks.CheckResults;
import io.systole.admin.checks.ClusterCheckRunner;
import io.systole.admin.checks.SilencedChecks;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.xml.Xml;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster check}: finds risks and errors in the set-up of a cluster. */
public final class CheckCommand implements ReadingCommand<CheckResults> {

  @Override
  public Usage usage() {
    return new Usage("cluster check", "", "Say what will hurt this cluster")
        .description(
            "Examines corosync.conf, the CIB and each node: fencing, quorum,"
                + " network, watchdog, resources and their units. A node that does not"
                + " answer through the cluster is asked by ssh."
                + " The exit status is 1 if there is an error that is not"
                + " silenced.")
        .example("", "prints what there is to say")
        .example(
            "--silence token --until 2027-01-31 --reason lab",
            "silences a check for all administrators")
        .value("conf", "FILE", "Another corosync.conf; implies --local.")
        .flag("local", "Ask no other node.")
        .flag("no-ssh", "Leave out nodes that do not answer through the cluster.")
        .value("output-as", "FORMAT", "text (default), xml or junit.")
        .value("silence", "ID", "Silence this check.")
        .value("until", "DATE", "When the silence ends.")
        .value("reason", "TEXT", "Why it is silenced.");
  }

  @Override
  public Class<CheckResults> result() {
    return CheckResults.class;
  }

  @Override
  public ImmutableList<String> formats() {
    return ImmutableList.of("text", "xml", "junit");
  }

  @Override
  public CheckResults ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (line.hasOption("silence")) {
      SilencedChecks.set(
          context,
          line.getOptionValue("silence"),
          line.getOptionValue("until", ""),
          line.getOptionValue("reason", ""));
      return new CheckResults(ImmutableList.of());
    }
    Path conf = Path.of(line.getOptionValue("conf", CorosyncConf.DEFAULT.toString()));
    return ClusterCheckRunner.run(context, conf, reach(line));
  }

  @Override
  public ExitCode exitCode(CheckResults results) {
    return results.hasErrors() ? ExitCode.ERROR : ExitCode.OK;
  }

  @Override
  public void print(Context context, CommandLine line, CheckResults results) {
    Terminal terminal = context.terminal();
    switch (line.hasOption("silence") ? "text" : line.getOptionValue("output-as", "text")) {
      case "xml" ->
          OutputFormat.print(terminal, "systole cluster check", results.xml(), exitCode(results));
      case "junit" -> terminal.document(Xml.writeIndented(CheckOutput.junit(results)));
      default -> CheckOutput.text(results, terminal);
    }
  }

  private static ClusterCheckRunner.Reach reach(CommandLine line) {
    if (line.hasOption("local") || line.hasOption("conf")) {
      return ClusterCheckRunner.Reach.THIS_NODE;
    }
    return line.hasOption("no-ssh")
        ? ClusterCheckRunner.Reach.CLUSTER
        : ClusterCheckRunner.Reach.CLUSTER_AND_SSH;
  }
}
