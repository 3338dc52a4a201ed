package io.systole.admin.actions;

import com.google.common.base.Ascii;
import io.systole.admin.AdminException;
import io.systole.admin.attributes.Tickets;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.listing.TicketList;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Changes the state of a ticket at this site. The result is the ticket's id.
 *
 * @param force whether to accept a ticket that no constraint names. Also accepts a ticket under the
 *     control of booth, the daemon that grants tickets across sites
 */
public record TicketChange(Verb verb, String id, boolean force) implements Action<String> {

  public enum Verb {
    GRANT(Tickets.GRANTED, true),
    REVOKE(Tickets.GRANTED, false),
    STANDBY(Tickets.STANDBY, true),
    ACTIVATE(Tickets.STANDBY, false);

    private final String attribute;
    private final boolean value;

    Verb(String attribute, boolean value) {
      this.attribute = attribute;
      this.value = value;
    }

    public String word() {
      return Ascii.toLowerCase(name());
    }

    /** Whether this change decides which site has the ticket. */
    public boolean movesTicket() {
      return attribute.equals(Tickets.GRANTED);
    }
  }

  @Override
  public String perform(ActionWorkingCopy target) throws AdminException {
    Tickets tickets = new Tickets(target.cib());
    if (!force) {
      Element ticket =
          tickets
              .find(id)
              .orElseThrow(() ->
                  AdminException.noSuch(
                      "ticket", id, tickets.all().stream().map(Element::id).toList()));
      if (verb.movesTicket() && ticket.has("owner") && ticket.has("expires")) {
        throw new AdminException(
            AdminException.Kind.UNSAFE,
            "booth manages the ticket " + id,
            "Nothing was changed. Use 'booth " + verb.word() + " " + id + "', or add --force.");
      }
    }
    if (verb == Verb.GRANT) {
      target.note(
          "this cluster cannot see other sites. If one of them has "
              + id
              + ", its resources run twice");
    }
    if (verb == Verb.REVOKE) {
      target.note(
          "the loss-policy of each constraint applies at once. 'systole ticket standby'"
              + " stops the resources in order first");
    }
    target.concerns(TicketList.resources(tickets, id));
    target
        .access()
        .edit(
            tickets
                .edit(
                    id,
                    Map.of(verb.attribute, Boolean.toString(verb.value)),
                    List.of(),
                    Instant.now())
                .orElseThrow());
    return id;
  }
}
