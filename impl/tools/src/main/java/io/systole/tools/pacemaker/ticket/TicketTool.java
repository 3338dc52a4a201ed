package io.systole.tools.pacemaker.ticket;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.attributes.Tickets;
import io.systole.admin.documents.XmlInputDocuments;
import io.systole.cib.values.Values;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code crm_ticket}: the tickets that decide which site of several may run a resource. */
public final class TicketTool implements PacemakerCommand {

  private static final String GRANTED = Tickets.GRANTED;
  private static final String STANDBY = Tickets.STANDBY;

  @Override
  public String name() {
    return "crm_ticket";
  }

  @Override
  public String summary() {
    return "Show, grant and revoke tickets of this site.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .value("t", "ticket", "ID", "The ticket.")
        .flag("l", "info", "Show the tickets.")
        .flag("L", "details", "Show the tickets with all that is stored of them.")
        .flag("w", "raw", "Show the ids of the tickets.")
        .flag("q", "query-xml", "Show what is stored of the ticket.")
        .flag("c", "constraints", "Show the constraints that need the ticket.")
        .flag("g", "grant", "Grant the ticket to this site. Needs --force.")
        .flag("r", "revoke", "Revoke the ticket from this site. Needs --force.")
        .flag("s", STANDBY, "Stop in order what needs the ticket, without its loss policy.")
        .flag("a", "activate", "End --standby.")
        .value("G", "get-attr", "NAME", "Show an attribute of the ticket.")
        .value("S", "set-attr", "NAME", "Set an attribute of the ticket to that of --attr-value.")
        .value("D", "delete-attr", "NAME", "Remove an attribute of the ticket.")
        .flag("C", "cleanup", "Forget all that is stored of the ticket.")
        .value("v", "attr-value", "VALUE", "The value for --set-attr.")
        .value("d", "default", "VALUE", "What --get-attr shows where there is none.")
        .flag("f", "force", "Do it although it may stop resources, or start them on two sites.")
        .value("x", "xml-file", "FILE", "Read the tickets from this CIB.")
        .value("n", "set-name", "ID", "Accepted, and without effect.")
        .value("i", "nvpair", "ID", "Accepted, and without effect.")
        .flag("Q", "quiet", "Accepted, and without effect.")
        .flag("V", "verbose", "Accepted, and without effect.")
        .addFormat()
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    CibAccess access = context.cib();
    String file = line.getOptionValue("xml-file");
    Tickets tickets = new Tickets(file == null ? access.query("") : XmlInputDocuments.read(file));
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    String id = line.getOptionValue("ticket", "");
    if (line.hasOption("get-attr")) {
      return attribute(answer, line, tickets, needed(id));
    }
    if (line.hasOption("cleanup")) {
      return cleanUp(access, answer, tickets, needed(id), line.hasOption("force"));
    }
    if (line.hasOption("query-xml")) {
      return TicketOutput.state(answer, tickets, id);
    }
    if (line.hasOption("constraints")) {
      return TicketOutput.constraints(answer, tickets, id);
    }
    if (line.hasOption("info") || line.hasOption("details") || line.hasOption("raw")) {
      return TicketOutput.list(answer, line, id.isEmpty() ? tickets.all() : one(tickets, id));
    }
    return change(access, answer, tickets, line);
  }

  private static String needed(String id) throws AdminException {
    if (id.isEmpty()) {
      throw AdminException.usage("Must supply ticket ID with -t", "");
    }
    return id;
  }

  private static ImmutableList<Element> one(Tickets tickets, String id) throws AdminException {
    return ImmutableList.of(
        tickets
            .find(id)
            .orElseThrow(
                () -> new AdminException(Kind.NO_SUCH, "No such ticket '" + id + "'", "")));
  }

  private static ExitCode attribute(
      TextOrXmlOutput answer, CommandLine line, Tickets tickets, String id) throws AdminException {
    String name = line.getOptionValue("get-attr");
    Optional<String> value =
        tickets
            .find(id)
            .flatMap(ticket -> ticket.attribute(name))
            .or(() -> Optional.ofNullable(line.getOptionValue("default")));
    if (value.isEmpty()) {
      return answer.end(ExitCode.NO_SUCH);
    }
    Element attribute = Element.of("attribute", "name", name, "value", value.get());
    answer.add(
        value.get(), Element.of("tickets").plus(Element.of("ticket", "id", id).plus(attribute)));
    return answer.end(ExitCode.OK);
  }

  private static ExitCode cleanUp(
      CibAccess access, TextOrXmlOutput answer, Tickets tickets, String id, boolean force)
      throws AdminException {
    if (!force && Values.isTrue(one(tickets, id).getFirst().attribute(GRANTED, ""))) {
      throw revoking(id);
    }
    if (tickets.stored(id).isPresent()) {
      access.change(Element.of("change").plus(Element.of("delete", "xpath", Tickets.path(id))));
      answer.add("Cleaned up " + id, Element.builder("info").text("Cleaned up " + id).build());
    }
    return answer.end(ExitCode.OK);
  }

  private static ExitCode change(
      CibAccess access, TextOrXmlOutput answer, Tickets tickets, CommandLine line)
      throws AdminException {
    Map<String, String> set = asked(line);
    String[] removed = line.getOptionValues("delete-attr");
    if (set.isEmpty() && removed == null) {
      throw AdminException.usage("Must supply a command", "See: crm_ticket --help");
    }
    String id = needed(line.getOptionValue("ticket", ""));
    ImmutableList<String> remove =
        removed == null ? ImmutableList.of() : ImmutableList.copyOf(removed);
    if (!line.hasOption("force") && (set.containsKey(GRANTED) || remove.contains(GRANTED))) {
      throw Values.isTrue(set.getOrDefault(GRANTED, "")) ? granting(id) : revoking(id);
    }
    Optional<Element> edit = tickets.edit(id, set, remove, Instant.now());
    if (edit.isPresent()) {
      access.change(Element.of("change").plus(edit.get()));
    }
    return answer.end(ExitCode.OK);
  }

  /** The attributes to set; where options contradict each other, the last one counts. */
  private static Map<String, String> asked(CommandLine line) throws AdminException {
    Map<String, String> set = new LinkedHashMap<>();
    for (Option option : line.getOptions()) {
      switch (option.getLongOpt()) {
        case "grant" -> set.put(GRANTED, "true");
        case "revoke" -> set.put(GRANTED, "false");
        case STANDBY -> set.put(STANDBY, "true");
        case "activate" -> set.put(STANDBY, "false");
        default -> {
          // Of the remaining options, only --set-attr sets an attribute. It is handled below.
        }
      }
    }
    String[] names = Objects.requireNonNullElse(line.getOptionValues("set-attr"), new String[0]);
    String[] values = Objects.requireNonNullElse(line.getOptionValues("attr-value"), new String[0]);
    if (names.length > values.length) {
      throw AdminException.usage(
          "Must supply attribute value with -v for -S " + names[values.length], "");
    }
    if (values.length > names.length) {
      throw AdminException.usage(
          "Must supply attribute name with -S for -v " + values[names.length], "");
    }
    for (int i = 0; i < names.length; i++) {
      set.put(names[i], values[i]);
    }
    return set;
  }

  private static AdminException granting(String id) {
    return new AdminException(
        Kind.NOT_ALLOWED,
        lenientFormat("This command cannot tell whether '%s' is granted to another site", id),
        "Make sure that it is not, then add --force.");
  }

  private static AdminException revoking(String id) {
    return new AdminException(
        Kind.NOT_ALLOWED,
        lenientFormat("Revoking '%s' can stop resources, or fence the nodes they run on", id),
        lenientFormat(
            "See crm_ticket --ticket %s --constraints; --standby stops them in order. To revoke"
                + " it now, add --force.",
            id));
  }
}
