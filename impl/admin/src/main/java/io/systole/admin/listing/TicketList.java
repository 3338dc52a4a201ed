package io.systole.admin.listing;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.attributes.Tickets;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Optional;

/** The tickets that have a state at this site, or that a constraint names. */
public record TicketList(ImmutableList<Ticket> tickets) {

  /** A ticket, its state, and the resources that need it. */
  public record Ticket(
      String id,
      boolean granted,
      boolean standby,
      Optional<Instant> lastGranted,
      ImmutableList<String> resources) {

    public String state() {
      return (granted ? "granted" : "revoked") + (standby ? ", standby" : "");
    }
  }

  public static TicketList of(Element cib) {
    Tickets all = new Tickets(cib);
    return new TicketList(
        all.all().stream()
            .map(one ->
                new Ticket(
                    one.id(),
                    Values.isTrue(one.attribute(Tickets.GRANTED, "")),
                    Values.isTrue(one.attribute(Tickets.STANDBY, "")),
                    one.attribute(Tickets.LAST_GRANTED)
                        .filter(seconds -> seconds.matches("[0-9]{1,11}"))
                        .map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds))),
                    resources(all, one.id())))
            .collect(toImmutableList()));
  }

  public static ImmutableList<String> resources(Tickets tickets, String id) {
    return tickets.constraints(id).stream()
        .flatMap(Element::descendants)
        .flatMap(part -> part.attribute(part.is("resource_ref") ? "id" : "rsc").stream())
        .distinct()
        .collect(toImmutableList());
  }
}
