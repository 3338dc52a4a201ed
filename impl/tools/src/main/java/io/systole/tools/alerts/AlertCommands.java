package io.systole.tools.alerts;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.CreateAlert;
import io.systole.admin.edits.DeleteObjects;
import io.systole.admin.listing.AlertList;
import io.systole.cib.secrets.RedactedData;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.SimpleEditCommand;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole alert ...}: creates, deletes, lists and tests alerts. */
public final class AlertCommands {

  private AlertCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SimpleEditCommand(
            new Usage(
                    "alert create",
                    "NAME AGENT [PARAMETER=VALUE...]",
                    "Call a program at each event of the cluster")
                .description(
                    "AGENT is the path of the program on every node. It is called once per"
                        + " recipient.")
                .example(
                    "mail /usr/local/bin/alert-mail --recipient ops@example.org", "adds an alert")
                .value("recipient", "VALUE", "A recipient; may be repeated.")
                .value(
                    "select",
                    "KIND",
                    "Only nodes, fencing, resources or attributes; may be repeated.")
                .value("meta", "NAME=VALUE", "Set timeout, timestamp-format or enabled."),
            arguments ->
                new CreateAlert(
                    arguments.word(0),
                    arguments.word(1),
                    NameValueArguments.parse(arguments.rest(2)),
                    arguments.pairs("meta"),
                    arguments.values("recipient"),
                    arguments.values("select"))),
        new SimpleEditCommand(
            new Usage("alert delete", "ALERT...", "Remove alerts")
                .example("mail", "removes the alert mail"),
            arguments -> new DeleteObjects(DeleteObjects.Type.ALERT, arguments.from(0))),
        new ListAll(),
        new AlertTestCommand());
  }

  private static final class ListAll implements ReadingCommand<AlertList> {
    @Override
    public Usage usage() {
      return new Usage("alert list", "", "List the alerts").example("", "prints a line per alert");
    }

    @Override
    public Class<AlertList> result() {
      return AlertList.class;
    }

    @Override
    public AlertList ask(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      return AlertList.of(RedactedData.of(context.cib().query("")));
    }

    @Override
    public void print(Context context, CommandLine line, AlertList list) {
      list.alerts()
          .forEach(alert ->
              context
                  .terminal()
                  .line(
                      alert.id()
                          + "\t"
                          + alert.path()
                          + "\t"
                          + String.join(" ", alert.recipients())));
    }
  }
}
