package io.systole.scheduler.display;

import io.systole.cib.values.Values;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.ClusterState.Ticket;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Displays each ticket that the CIB's status section or a constraint mentions. */
final class TicketsSection {

  private final ClusterState cluster;
  private final StatusTimes moments;

  TicketsSection(ClusterState cluster, StatusTimes moments) {
    this.cluster = cluster;
    this.moments = moments;
  }

  private Optional<Element> state(Ticket ticket) {
    return cluster.cib().at("status", "tickets").stream()
        .flatMap(tickets -> tickets.children("ticket_state").stream())
        .filter(state -> state.id().equals(ticket.id()))
        .findFirst();
  }

  private Optional<String> lastGranted(Ticket ticket) {
    return state(ticket)
        .flatMap(state -> state.attribute("last-granted"))
        .map(seconds -> moments.text(Values.leadingNumber(seconds).orElse(0)));
  }

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Tickets", apart);
    for (Ticket ticket : cluster.knownTickets()) {
      list.entry()
          .item(
              ticket.id()
                  + "\t"
                  + (ticket.granted() ? "granted" : "revoked")
                  + (ticket.standby() ? " [standby]" : "")
                  + lastGranted(ticket).map(t -> " last-granted=\"" + t + "\"").orElse(""));
    }
    return list.end();
  }

  Optional<Element> xml() {
    List<Ticket> tickets = cluster.knownTickets();
    return tickets.isEmpty()
        ? Optional.empty()
        : Optional.of(Element.of("tickets").withChildren(tickets.stream().map(this::xml).toList()));
  }

  private Element xml(Ticket ticket) {
    Element.Builder xml = Element.builder("ticket").attribute("id", ticket.id());
    xml.attribute("status", ticket.granted() ? "granted" : "revoked");
    ResourceXml.flag(xml, "standby", ticket.standby());
    xml.attribute("last-granted", lastGranted(ticket));
    state(ticket).map(Element::attributes).stream()
        .flatMap(attributes -> attributes.entrySet().stream())
        .filter(attribute ->
            switch (attribute.getKey()) {
              case "id", "granted", "standby", "last-granted", "expires" -> false;
              default -> true;
            })
        .forEach(attribute -> xml.attribute(attribute.getKey(), attribute.getValue()));
    return xml.build();
  }
}
