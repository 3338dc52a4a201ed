package io.systole.tools.pacemaker.attribute;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code crm_standby}: a short form of {@code crm_attribute --name standby}. */
public final class StandbyTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_standby";
  }

  @Override
  public String summary() {
    return "Read and set whether a node is in standby.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("G", "query", "Print the value (default).")
        .value("v", "update", "VALUE", "Set it to on or off.")
        .flag("D", "delete", "Take it away.")
        .value("N", "node", "NODE", "The node that is meant (default: this one).")
        .value("l", "lifetime", "LIFETIME", "How long it holds: forever (default) or reboot.")
        .value("i", "id", "ID", "The very pair of that id.")
        .flag("q", "quiet", "Print the value alone.")
        .flag("V", "verbose", "Print the reason of a failure, as on a terminal.")
        .addOlderNames()
        .valueAlias("", "attr-value", "VALUE", "--update")
        .valueAlias("", "attr-id", "ID", "--id")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    List<String> same = new ArrayList<>(ImmutableList.of("--name=standby", "--default=off"));
    for (Option option : line.getOptions()) {
      if (options().hasLongOption(option.getLongOpt())) {
        same.add("--" + option.getLongOpt() + (option.hasArg() ? "=" + option.getValue() : ""));
      }
    }
    if (!line.hasOption("lifetime")) {
      boolean permanent =
          line.hasOption("update") || line.hasOption("delete") || isPermanent(context, line);
      same.add(permanent ? "--lifetime=forever" : "--lifetime=reboot");
    }
    return new AttributeTool().run(context, same);
  }

  /** Whether the node has a permanent standby attribute, and no transient one that overrides it. */
  private static boolean isPermanent(Context context, CommandLine line) throws AdminException {
    Element cib = context.cib().query("");
    return CibFragments.node(
            cib, TargetNodeResolver.orNamed(context, line.getOptionValue("node", "")))
        .filter(node -> !CibFragments.isSetUntilReboot(cib, node.id(), "standby"))
        .flatMap(node -> CibFragments.pair(node, "instance_attributes", "standby"))
        .isPresent();
  }
}
