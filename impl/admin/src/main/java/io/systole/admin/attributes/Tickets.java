package io.systole.admin.attributes;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.cib.xpath.CibXPath;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The tickets of a CIB: those with a stored state, and those that constraints name. */
public record Tickets(Element cib) {

  public static final String STATE = "ticket_state";

  public static final String GRANTED = "granted";
  public static final String STANDBY = "standby";
  public static final String LAST_GRANTED = "last-granted";

  public static String path(String id) {
    return "/cib/status/tickets/" + STATE + "[@id=" + CibXPath.quoted(id) + "]";
  }

  /** All tickets as {@code <ticket_state>}, sorted by their ids. */
  public ImmutableList<Element> all() {
    Map<String, Element> tickets = new TreeMap<>();
    for (Element constraint : constraints("")) {
      String id = constraint.attribute("ticket", "");
      tickets.put(id, Element.of(STATE, "id", id));
    }
    states().forEach(state -> tickets.put(state.id(), state));
    return ImmutableList.copyOf(tickets.values());
  }

  public Optional<Element> find(String id) {
    return all().stream().filter(ticket -> ticket.id().equals(id)).findFirst();
  }

  public Optional<Element> stored(String id) {
    return states().stream().filter(state -> state.id().equals(id)).findFirst();
  }

  public ImmutableList<Element> states() {
    return cib.at("status", "tickets")
        .map(tickets -> tickets.children(STATE))
        .orElse(ImmutableList.of());
  }

  /** The constraints that need a ticket; all ticket constraints if the id is empty. */
  public ImmutableList<Element> constraints(String id) {
    return cib
        .at("configuration", "constraints")
        .map(constraints -> constraints.children("rsc_ticket"))
        .orElse(ImmutableList.of())
        .stream()
        .filter(constraint -> id.isEmpty() || constraint.attribute("ticket", "").equals(id))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The edit that sets and removes attributes of a ticket. Empty if the ticket has no stored state
   * and nothing is set.
   */
  public Optional<Element> edit(
      String id, Map<String, String> set, List<String> remove, Instant now) {
    Optional<Element> stored = stored(id);
    if (stored.isEmpty() && set.isEmpty()) {
      return Optional.empty();
    }
    Element before = stored.orElse(Element.of(STATE, "id", id));
    Element.Builder after = before.toBuilder();
    remove.forEach(after::remove);
    set.forEach(after::attribute);
    if (Values.isTrue(set.getOrDefault(GRANTED, ""))
        && !Values.isTrue(before.attribute(GRANTED, ""))) {
      after.attribute(LAST_GRANTED, now.getEpochSecond());
    }
    return Optional.of(
        stored.isPresent() && !remove.isEmpty()
            ? Element.of("replace", "xpath", path(id)).plus(after.build())
            : Element.of("modify", "section", "status", "create", "true")
                .plus(Element.of("tickets").plus(after.build())));
  }
}
