package io.systole.tools.preflight;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.checks.ClusterCheck;
import io.systole.admin.checks.Silences;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.LongOptions;
import io.systole.tools.OutputFormat;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole cluster check}. */
public final class CheckCommand implements Command {

  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "cluster check",
        "",
        "Say what will hurt this cluster",
        "Examines corosync.conf, the CIB and each node: fencing, quorum,"
            + " network, watchdog, resources and their units. Other nodes are asked"
            + " by ssh. The exit status is 1 if there is an error that is not"
            + " silenced.",
        ImmutableList.of(
            new Command.Example("systole cluster check", "prints what there is to say"),
            new Command.Example(
                "systole cluster check --silence token --until 2027-01-31 --reason lab",
                "silences a check for all administrators")),
        new Options()
            .addOption(LongOptions.value("conf", "FILE", "Another corosync.conf; implies --local."))
            .addOption(LongOptions.flag("local", "Ask no other node."))
            .addOption(LongOptions.value("output-as", "FORMAT", "text (default), xml or junit."))
            .addOption(LongOptions.value("silence", "ID", "Silence this check."))
            .addOption(LongOptions.value("until", "DATE", "When the silence ends."))
            .addOption(LongOptions.value("reason", "TEXT", "Why it is silenced.")));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (line.hasOption("silence")) {
      Silences.set(
          context,
          line.getOptionValue("silence"),
          line.getOptionValue("until", ""),
          line.getOptionValue("reason", ""));
      return ExitCode.OK;
    }
    String format = line.getOptionValue("output-as", "text");
    if (!format.matches("text|xml|junit")) {
      throw AdminException.usage("there is no format '" + format + "'", "Give text, xml or junit.");
    }
    try {
      CorosyncConf conf =
          CorosyncConf.read(Path.of(line.getOptionValue("conf", CorosyncConf.DEFAULT.toString())));
      Element checks =
          ClusterCheck.run(context, conf, line.hasOption("local") || line.hasOption("conf"));
      ExitCode code =
          checks
                  .descendants()
                  .anyMatch(
                      one -> one.attribute("severity", "").equals("error") && !one.has("silenced"))
              ? ExitCode.ERROR
              : ExitCode.OK;
      switch (format) {
        case "xml" -> OutputFormat.print(context.terminal(), "systole cluster check", checks, code);
        case "junit" -> context.terminal().document(Xml.writeIndented(CheckOutput.junit(checks)));
        default -> CheckOutput.text(checks, context.terminal());
      }
      return code;
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(
          Kind.CONFIGURATION, String.valueOf(e.getMessage()), "Correct the file.");
    }
  }
}
