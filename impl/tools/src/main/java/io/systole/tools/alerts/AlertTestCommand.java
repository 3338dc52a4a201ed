package io.systole.tools.alerts;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import org.apache.commons.cli.CommandLine;

/** {@code systole alert test}: checks whether the agent of an alert works on this node. */
public final class AlertTestCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("alert test", "ALERT", "Call the agent of an alert with a made-up event")
        .description(
            "This node calls the agent once for each recipient, even if the alert is disabled, and"
                + " prints what the agent has written. The event is that this node is a member of"
                + " the cluster. An alert that does not select nodes gets an event of a kind that"
                + " it selects. The exit code is 0 if all calls succeeded.")
        .example("mail", "calls the agent of the alert mail");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String alert = context.oneArgument(line, "ALERT");
    Element results = context.cluster().testAlert(alert);
    long failed = 0;
    for (Element result : results.children()) {
      show(context.terminal(), result);
      failed += result.attribute("status", "").equals("ok") ? 0 : 1;
    }
    if (failed > 0) {
      throw new AdminException(
          Kind.ERROR,
          failed + " of " + results.children().size() + " calls of '" + alert + "' failed",
          context.configuration().group().isPresent()
              ? "Agents run as the user hacluster. See that it may do what the agent does."
              : "");
    }
    return ExitCode.OK;
  }

  private static void show(Terminal terminal, Element result) {
    String recipient = result.attribute("recipient", "");
    String end =
        result.attribute("status", "").equals("ok")
            ? terminal.good("ok") + ", " + result.attribute("took-millis", "") + " ms"
            : terminal.bad("failed") + ": " + result.attribute("reason", "");
    terminal.line((recipient.isEmpty() ? "no recipient" : recipient) + ": " + end);
    for (Element output : result.children()) {
      output.text().strip().lines().forEach(text -> terminal.line("  " + text));
    }
  }
}
