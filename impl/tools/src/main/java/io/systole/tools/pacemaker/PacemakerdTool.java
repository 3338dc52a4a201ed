package io.systole.tools.pacemaker;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Version;
import io.systole.cib.Cib;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code pacemakerd}: answers queries from {@code pcs} and agents, but starts no daemon. */
public final class PacemakerdTool implements PacemakerCommand {

  private static final ImmutableList<String> FEATURES =
      ImmutableList.of("cibsecrets", "corosync-ge-2", "lha", "lsb", "remote", "service", "systemd");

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
        .flag("s", "standby", "Refused, since this command starts no node.")
        .flagAlias("f", "foreground")
        .valueAlias("p", "pid-file", "FILE")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("standby")) {
      throw AdminException.usage(
          "--standby is an option of a start, and this command starts no node",
          "Set PCMK_node_start_state=standby, or run 'systole node standby' before the stop.");
    }
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    switch (PacemakerOptions.theOne(line, "features", "shutdown", "metadata")) {
      case "features" -> features(answer);
      case "shutdown" -> context.cluster().stopNode();
      default -> answer.addDocument("metadata", metadata(line.getOptionValue("metadata")));
    }
    return answer.end(ExitCode.OK);
  }

  /** The XML result of {@code --version}. */
  public static Element version() {
    return Element.builder("version")
        .attributes("program", "Pacemaker", "version", Version.PACEMAKER)
        .attributes("author", "Systole", "build", Version.build())
        .attribute("features", String.join(" ", FEATURES))
        .build();
  }

  private static void features(TextOrXmlOutput answer) {
    String featureSet = Cib.empty().root().attribute("crm_feature_set", "");
    answer.note(Version.pacemakerLine());
    answer.note(" Supporting v" + featureSet + ": " + String.join(" ", FEATURES));
    Element.Builder features = Element.builder("features");
    FEATURES.forEach(name -> features.child(Element.builder("feature").text(name).build()));
    answer.add(
        Element.builder("pacemakerd")
            .attributes("version", Version.PACEMAKER, "build", Version.build())
            .attribute("feature_set", featureSet)
            .child(features.build())
            .build());
  }

  /**
   * Describes the options of a Pacemaker daemon. All cluster options are listed under {@code
   * pacemaker-schedulerd}. That suffices, because tools such as {@code pcs} merge all daemons'
   * lists.
   */
  private static Element metadata(String daemon) throws AdminException {
    return switch (daemon) {
      case "pacemaker-fenced" -> OptionMetadataWriter.FENCING.metadata(daemon);
      case "pacemaker-schedulerd" -> OptionMetadataWriter.CLUSTER.metadata(daemon);
      case "pacemaker-based", "pacemaker-controld" ->
          OptionMetadataWriter.CLUSTER
              .metadata(daemon)
              .withoutChildren(child -> child.is("parameters"))
              .plus(Element.of("parameters"));
      default ->
          throw AdminException.usage(
              "'" + daemon + "' has no options", "Name pacemaker-schedulerd or pacemaker-fenced.");
    };
  }
}
