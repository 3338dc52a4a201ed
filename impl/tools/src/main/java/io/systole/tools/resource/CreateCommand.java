package io.systole.tools.resource;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.advice.ChangeWarnings;
import io.systole.admin.catalog.ResourceEdits;
import io.systole.admin.change.Changes;
import io.systole.admin.edits.CreateResource;
import io.systole.cib.CibVersion;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Context;
import io.systole.tools.command.EditCommand;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.commons.cli.CommandLine;

/** {@code systole resource create}: creates a resource from arguments instead of XML. */
final class CreateCommand implements EditCommand {

  @Override
  public Usage usage() {
    return ActionSyntax.usage(ResourceEdits.CREATE)
        .description(
            "The resource gets a monitor and the timeouts that its agent advises. Unknown and"
                + " missing parameters are refused. 'systole agent show AGENT' lists the"
                + " parameters.")
        .example("address IPaddr2 ip=192.0.2.10 --group web", "adds an address to the group web")
        .example("server systemd:nginx --group web", "runs nginx where the address is")
        .flag(
            ChangeOutput.DRY_RUN,
            "Print the XML, with difference and plan as a comment, and change nothing.");
  }

  @Override
  public CreateResource edit(Context context, CommandLine line) throws AdminException {
    return ActionSyntax.action(ResourceEdits.CREATE, context, line);
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    CreateResource request = edit(context, line);
    if (line.hasOption(ChangeOutput.DRY_RUN)) {
      preview(context, request);
      return ExitCode.OK;
    }
    // On a live cluster, ChangeOutput warns only of newly introduced problems. Print the older
    // problems too, because they can keep the new resource from running.
    CibAccess access = context.cib();
    Element before = access.query("");
    ExitCode code = ChangeOutput.run(this, context, line);
    List<String> now = ChangeWarnings.ofVerify(access.query(""));
    Set<String> old = Set.copyOf(access.isLive() ? ChangeWarnings.ofVerify(before) : now);
    now.stream().filter(old::contains).forEach(context.caller().notices());
    return code;
  }

  @Override
  public void print(Context context, CommandLine line, CibVersion version) throws AdminException {
    CreateResource request = edit(context, line);
    context.terminal().line("created " + request.id() + " (" + request.agent() + ")");
  }

  /** Prints the new resource as XML, followed by the plan as a comment if a CIB is available. */
  private static void preview(Context context, CreateResource request) throws AdminException {
    String xml = Xml.writeIndented(request.element(context.agentCatalog()));
    List<String> lines;
    try {
      lines = Changes.preview(context, request, Instant.now()).preview().orElseThrow().lines();
    } catch (AdminException e) {
      if (e.kind() != Kind.UNAVAILABLE
          && (e.kind() != Kind.CONFIGURATION || context.isNode() || context.isOfFile())) {
        throw e;
      }
      lines = List.of("There is no plan: " + e.getMessage());
    }
    context.terminal().document(xml);
    context.terminal().line("<!--");
    lines.forEach(text -> context.terminal().line(text.replaceAll("-(?=-)", "- ")));
    context.terminal().line("-->");
  }
}
