package io.systole.tools.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.TicketChange;
import io.systole.admin.catalog.ActionDescription;
import io.systole.admin.catalog.TicketAndTagActions;
import io.systole.admin.change.Action;
import io.systole.admin.listing.TicketList;
import io.systole.tools.command.ActionSyntax;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandWithConfirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ListCommand;
import io.systole.tools.command.Usage;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole ticket ...}: grants, revokes and lists tickets. */
public final class TicketCommands {

  private TicketCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new Change(
            TicketAndTagActions.GRANT,
            "is granted",
            "The resources that need it start. This cluster cannot see whether another"
                + " site has the ticket, so the command asks.",
            Optional.of("Are you sure that no other site has it?")),
        new Change(
            TicketAndTagActions.REVOKE,
            "is revoked",
            "The loss-policy of its constraints applies at once: resources stop, or"
                + " their nodes are fenced. The command shows the plan and asks.",
            Optional.of("Revoke it?")),
        new Change(
            TicketAndTagActions.STANDBY,
            "is in standby",
            "They stop or are demoted, without a fencing. The site keeps the ticket.",
            Optional.empty()),
        new Change(
            TicketAndTagActions.ACTIVATE,
            "is active",
            "Its resources start again if it is granted.",
            Optional.empty()),
        new ListCommand<>(
            new Usage("ticket list", "", "List the tickets")
                .example("", "prints each ticket with its state and its resources"),
            TicketList.class,
            session -> TicketList.of(session.cib().query("")),
            list ->
                list.tickets().stream()
                    .map(
                        one -> List.of(one.id(), one.state(), String.join(" ", one.resources())))));
  }

  private record Change(
      ActionDescription<TicketChange> described,
      String result,
      String description,
      Optional<String> asks)
      implements CommandWithConfirmation<String> {

    @Override
    public Usage usage() {
      Usage usage =
          ActionSyntax.usage(described)
              .description(description)
              .example("site-a", "site-a " + result + " afterwards");
      return asks.isPresent() ? usage.yes() : usage;
    }

    @Override
    public Optional<String> question(CommandLine line) {
      return asks;
    }

    @Override
    public Action<String> action(Context context, CommandLine line) throws AdminException {
      return ActionSyntax.action(described, context, line);
    }

    @Override
    public void print(Context context, CommandLine line, String id) {
      context.terminal().line(id + " " + result);
    }
  }
}
