package io.systole.tools.pacemaker;

import io.systole.cib.Cib;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.ToolException;
import io.systole.tools.Version;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code pacemakerd}: what front ends and agents ask Pacemaker's daemons. It starts nothing. */
final class DaemonTool implements PacemakerCommand {

  @Override
  public String name() {
    return "pacemakerd";
  }

  @Override
  public String summary() {
    return "Show what the daemons support, or stop them. 'systole node start' starts them.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("F", "features", "Show the build, its feature set and its classes of resources.")
        .flag("S", "shutdown", "Stop this node in order.")
        .value("", "metadata", "DAEMON", "Describe the options of one of Pacemaker's daemons.")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws ToolException {
    switch (PacemakerOptions.theOne(line, "features", "shutdown", "metadata")) {
      case "features" -> {
        context.terminal().line(Version.line());
        context
            .terminal()
            .line(
                " Supporting v"
                    + Cib.empty().root().attribute("crm_feature_set", "")
                    + ": cibsecrets corosync-ge-2 lsb service systemd");
      }
      case "shutdown" -> context.cluster().stopNode();
      default ->
          context.terminal().document(Documents.text(metadata(line.getOptionValue("metadata"))));
    }
    return ExitCode.OK;
  }

  /** Front ends join the options of all daemons, so one of them has all those of the cluster. */
  private static Element metadata(String daemon) throws ToolException {
    return switch (daemon) {
      case "pacemaker-fenced" -> OptionListing.FENCING.metadata(daemon);
      case "pacemaker-schedulerd" -> OptionListing.CLUSTER.metadata(daemon);
      case "pacemaker-based", "pacemaker-controld" ->
          OptionListing.CLUSTER
              .metadata(daemon)
              .withoutChildren(child -> child.is("parameters"))
              .plus(Element.of("parameters"));
      default ->
          throw ToolException.usage(
              "'" + daemon + "' has no options", "Name pacemaker-schedulerd or pacemaker-fenced.");
    };
  }
}
