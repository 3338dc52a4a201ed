package io.systole.tools.pacemaker.attribute;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/**
 * {@code crm_master}: reads and sets the promotion score of a resource on a node. It does the same
 * as {@code crm_attribute --promotion}, and exists for older agents.
 */
public final class PromotionScoreTool implements PacemakerCommand {

  private static final String RESOURCE = "resource";

  private final AttributeTool attributes = new AttributeTool();

  @Override
  public String name() {
    return "crm_master";
  }

  @Override
  public String summary() {
    return "Read and set the promotion score of a resource, as crm_attribute --promotion does.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("G", "query", "Print the score.")
        .flag("D", "delete", "Take it away.")
        .value("v", "update", "VALUE", "Set the score.")
        .value("l", "lifetime", "LIFETIME", "How long it holds: reboot (default) or forever.")
        .value("N", "node", "NODE", "The node that the score is for (default: this one).")
        .value("r", RESOURCE, "RESOURCE", "The resource (default: that of the calling agent).")
        .flag("q", "quiet", "Print the value alone.")
        .value("i", "id", "ID", "The very pair of that id.")
        .addOlderNames()
        .valueAlias("", "attr-value", "VALUE", "--update")
        .valueAlias("", "attr-id", "ID", "--id")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    ImmutableList.Builder<String> same = ImmutableList.builder();
    String resource = line.getOptionValue(RESOURCE);
    same.add(resource == null ? "--promotion" : "--promotion=" + resource);
    for (Option option : line.getOptions()) {
      switch (option.getLongOpt()) {
        case "query", "delete", "quiet" -> same.add("--" + option.getLongOpt());
        case "update", "lifetime", "node", "id" ->
            same.add("--" + option.getLongOpt() + "=" + option.getValue());
        default -> {}
      }
    }
    return attributes.run(context, same.build());
  }
}
