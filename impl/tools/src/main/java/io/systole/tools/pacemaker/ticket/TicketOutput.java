package io.systole.tools.pacemaker.ticket;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.attributes.Tickets;
import io.systole.cib.rules.IsoDateTime;
import io.systole.cib.values.Values;
import io.systole.scheduler.display.TextListWriter;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.tools.pacemaker.rule.DateText;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.commons.cli.CommandLine;

/** Shows tickets as {@code crm_ticket} does. */
final class TicketOutput {

  private static final String LAST_GRANTED = "last-granted";
  private static final DateText DATE = new DateText(DateText.Form.CALENDAR, false);

  private TicketOutput() {}

  static ExitCode list(TextOrXmlOutput answer, CommandLine line, ImmutableList<Element> tickets)
      throws AdminException {
    if (answer.isXml()) {
      Element.Builder all = Element.builder("tickets");
      tickets.forEach(ticket -> all.child(summary(ticket)));
      answer.add("", all.build());
      return answer.end(ExitCode.OK);
    }
    for (Element ticket : tickets) {
      answer.add(
          line.hasOption("raw") ? ticket.id() : text(ticket, line.hasOption("details")), ticket);
    }
    return answer.end(ExitCode.OK);
  }

  private static String text(Element ticket, boolean details) {
    String state = status(ticket) + (isTrue(ticket, "standby") ? " [standby]" : "");
    List<String> stored = new ArrayList<>();
    ticket
        .attributes()
        .forEach((name, value) -> {
          if (name.equals(LAST_GRANTED) || (details && !name.equals("id"))) {
            stored.add(name + "=" + shown(name, value));
          }
        });
    if (stored.isEmpty()) {
      return ticket.id() + "\t" + state;
    }
    String all = String.join(", ", stored);
    return lenientFormat(details ? "%s\t%s\t(%s)" : "%s\t%s %s", ticket.id(), state, all);
  }

  private static Element summary(Element ticket) {
    Element.Builder summary =
        Element.builder("ticket")
            .attribute("id", ticket.id())
            .attribute("status", status(ticket))
            .attribute("standby", Boolean.toString(isTrue(ticket, "standby")));
    ticket
        .attributes()
        .forEach((name, value) -> {
          if (!name.equals("id") && !name.equals("standby")) {
            summary.attribute(name, shown(name, value));
          }
        });
    return summary.build();
  }

  private static String status(Element ticket) {
    return isTrue(ticket, "granted") ? "granted" : "revoked";
  }

  private static boolean isTrue(Element ticket, String attribute) {
    return Values.isTrue(ticket.attribute(attribute, ""));
  }

  /** A time is stored in seconds since 1970, and shown as a date. */
  private static String shown(String name, String value) {
    OptionalLong seconds =
        name.equals(LAST_GRANTED) ? Values.leadingNumber(value) : OptionalLong.empty();
    return seconds.isPresent() && seconds.getAsLong() == (int) seconds.getAsLong()
        ? "'" + DATE.of(IsoDateTime.ofEpochSecond(seconds.getAsLong(), 0)) + "'"
        : value;
  }

  static ExitCode state(TextOrXmlOutput answer, Tickets tickets, String id) throws AdminException {
    ImmutableList<Element> found =
        id.isEmpty()
            ? tickets.states()
            : tickets.stored(id).map(ImmutableList::of).orElse(ImmutableList.of());
    if (found.isEmpty()) {
      return answer.fail(ExitCode.NO_SUCH, "Could not query ticket XML: No such device or address");
    }
    Element.Builder all = Element.builder("tickets");
    for (Element state : found) {
      all.child(Element.builder("ticket").attributes(state.attributes()).build());
    }
    answer.add(titled("State XML:", found), ImmutableList.of(all.build()));
    return answer.end(ExitCode.OK);
  }

  /** Prints the constraints that need a ticket. XML output adds the ids of their resources. */
  static ExitCode constraints(TextOrXmlOutput answer, Tickets tickets, String id)
      throws AdminException {
    ImmutableList<Element> found = tickets.constraints(id);
    if (found.isEmpty()) {
      return answer.fail(
          ExitCode.NO_SUCH, "Could not show ticket constraints: No such device or address");
    }
    Element.Builder needing = Element.builder("tickets");
    Element.Builder resources = Element.builder("resources");
    for (Element constraint : found) {
      needing.child(
          Element.of("ticket", "id", constraint.attribute("ticket", ""))
              .plus(Element.of("constraints").plus(constraint)));
      resources.child(Element.of("resource", "id", constraint.attribute("rsc", "")));
    }
    answer.add(
        titled("Constraints XML:", found), ImmutableList.of(needing.build(), resources.build()));
    return answer.end(ExitCode.OK);
  }

  private static TextListWriter titled(String title, List<Element> elements) {
    TextListWriter text = new TextListWriter();
    text.line(title);
    text.blank();
    text.line(text(elements));
    return text;
  }

  private static String text(List<Element> elements) {
    StringBuilder text = new StringBuilder();
    elements.forEach(element -> text.append(Xml.writeBare(element)));
    return text.toString().stripTrailing();
  }
}
