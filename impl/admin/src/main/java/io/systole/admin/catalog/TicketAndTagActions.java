package io.systole.admin.catalog;

import io.systole.admin.actions.TicketChange;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.edits.DeleteTags;
import io.systole.admin.edits.SetTag;
import java.util.List;

/** The actions on tickets and tags. */
public final class TicketAndTagActions {

  private static final ActionField TICKET =
      ActionField.argument("ticket", Shape.REQUIRED, "TICKET", "The name of the ticket.");
  private static final ActionField FORCE =
      ActionField.flag("force", "Accept a ticket that no constraint names, or that booth manages.");
  private static final ActionField TAG =
      ActionField.argument("tag", Shape.REQUIRED, "TAG", "The name of the tag.");
  private static final ActionField TAGS = TAG.as(Syntax.ARGUMENTS);
  private static final ActionField MEMBER =
      ActionField.argument("member", Shape.LIST, "RESOURCE", "All resources of the tag.")
          .as(Syntax.ARGUMENTS);

  public static final ActionDescription<TicketChange> GRANT =
      ticket(TicketChange.Verb.GRANT, "Grant a ticket to this site");
  public static final ActionDescription<TicketChange> REVOKE =
      ticket(TicketChange.Verb.REVOKE, "Take a ticket away from this site");
  public static final ActionDescription<TicketChange> STANDBY =
      ticket(TicketChange.Verb.STANDBY, "Stop the resources of a ticket in order");
  public static final ActionDescription<TicketChange> ACTIVATE =
      ticket(TicketChange.Verb.ACTIVATE, "End the standby of a ticket");
  public static final ActionDescription<SetTag> SET_TAG =
      new ActionDescription<>(
          "set-tag",
          "tag set",
          "Give several resources one name",
          List.of(TAG, MEMBER),
          values -> new SetTag(values.one(TAG), values.all(MEMBER)));
  public static final ActionDescription<DeleteTags> DELETE_TAG =
      new ActionDescription<>(
          "delete-tag",
          "tag delete",
          "Delete a tag",
          List.of(TAGS),
          values -> new DeleteTags(values.all(TAGS)));

  private TicketAndTagActions() {}

  private static ActionDescription<TicketChange> ticket(TicketChange.Verb verb, String summary) {
    return new ActionDescription<>(
        verb.word() + "-ticket",
        "ticket " + verb.word(),
        summary,
        List.of(TICKET, FORCE),
        values -> new TicketChange(verb, values.one(TICKET), values.has(FORCE)));
  }
}
