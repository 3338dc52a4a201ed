package io.systole.tools.pacemaker.resource;

import io.systole.admin.AdminException;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.Node;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TargetNodeResolver;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code crm_failcount}: reads and clears the fail count of a resource on a node. */
public final class FailCountTool implements PacemakerCommand {

  @Override
  public String name() {
    return "crm_failcount";
  }

  @Override
  public String summary() {
    return "Read and clear the fail count of a resource on a node.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("G", "query", "Print the count (default).")
        .flag("D", "delete", "Clear it, as crm_resource --cleanup does.")
        .value("r", "resource", "ID", "The resource that is meant.")
        .value("N", "node", "NODE", "The node that is meant (default: this one).")
        .value("n", "operation", "NAME", "Only the failures of this operation.")
        .value("I", "interval", "TIME", "With --operation: its interval (default: 0).")
        .flag("q", "quiet", "Print the value alone.")
        .flag("V", "verbose", "Print the reason of a failure, as on a terminal.")
        .addOlderNames()
        .valueAlias("", "resource-id", "ID", "--resource")
        .valueAlias("l", "lifetime", "LIFETIME")
        .valueAlias("i", "attr-id", "ID")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String id = PacemakerOptions.needed(line, "resource");
    CrmResourceInvocation request =
        CrmResourceInvocation.read(context, line, new TextOrXmlOutput(context, line));
    Node node = request.node(TargetNodeResolver.orNamed(context, line.getOptionValue("node", "")));
    ResourceCleanup failures = new ResourceCleanup(request, request.primitives());
    if (line.hasOption("delete")) {
      failures.clean(Optional.of(node), false);
    } else {
      String count = Score.text(failures.count(node));
      context
          .terminal()
          .line(
              line.hasOption("quiet")
                  ? count
                  : "scope=status  name=fail-count-" + id + " value=" + count);
    }
    return ExitCode.OK;
  }
}
