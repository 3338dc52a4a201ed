package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import io.systole.admin.listing.AclList;
import io.systole.admin.listing.TagList;
import io.systole.admin.listing.TicketList;
import io.systole.admin.secrets.SecretCopies;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;

/** The tickets, tags, access lists and secrets on the page of the configuration. */
record ConfigurationCards(PageRequest visit) {

  Html cards() {
    Element cib = visit.now().configuration();
    return all(tickets(), tag("div.columns", tags(cib), secrets(cib)), accessLists(cib));
  }

  private Html tickets() {
    List<TicketList.Ticket> tickets = TicketList.of(visit.now().cluster().cib()).tickets();
    return when(
        !tickets.isEmpty(),
        Widgets.card(
            "Tickets",
            Widgets.rows(
                tickets,
                "",
                one ->
                    row(
                        one.id(),
                        one.state()
                            + (one.resources().isEmpty()
                                ? ""
                                : "; needed by " + Widgets.names(one.resources())),
                        one.granted()
                            ? onTicket("revoke", "Revoke", one)
                            : onTicket("grant", "Grant", one),
                        one.standby()
                            ? onTicket("activate", "Activate", one)
                            : onTicket("standby", "Put in standby", one)))));
  }

  private static Html onTicket(String verb, String text, TicketList.Ticket ticket) {
    return button(text, ticket.id(), Links.action(verb + "-ticket", "ticket", ticket.id()));
  }

  private Html tags(Element cib) {
    return Widgets.cardWith(
        "Tags",
        Widgets.button(Links.action("set-tag"), "Add tag"),
        Widgets.rows(
            TagList.of(cib).tags(),
            "There is no tag.",
            one ->
                row(
                    one.id(),
                    Widgets.names(one.members()),
                    button(
                        "Set members",
                        one.id(),
                        Links.action(
                            "set-tag",
                            "tag",
                            one.id(),
                            "member",
                            String.join("\n", one.members()))),
                    button("Remove", one.id(), Links.action("delete-tag", "tag", one.id())))));
  }

  private Html secrets(Element cib) {
    List<SecretCopies.Name> secrets = SecretCopies.named(cib);
    boolean mayChange = visit.isLive() && !visit.session().actsForAnother();
    return Widgets.cardWith(
        "Secrets",
        when(
            mayChange,
            tag(
                "div.buttons",
                Widgets.button(Links.action("set-secret"), "Add secret"),
                Widgets.button(Links.action("stash-secret"), "Hide a parameter"),
                when(
                    !secrets.isEmpty(),
                    Widgets.button(Links.action("sync-secrets"), "Copy to all nodes")))),
        Widgets.rows(
            secrets,
            "The nodes keep no value outside the CIB.",
            one ->
                row(
                    one.resource(),
                    one.parameter(),
                    when(
                        mayChange,
                        onSecret("set", "New value", one),
                        onSecret("unstash", "Move into the CIB", one),
                        onSecret("delete", "Remove", one)))));
  }

  private static Html onSecret(String verb, String text, SecretCopies.Name name) {
    return button(
        text,
        name.parameter() + " of " + name.resource(),
        Links.action(verb + "-secret", "resource", name.resource(), "parameter", name.parameter()));
  }

  private Html accessLists(Element cib) {
    AclList lists =
        AclList.of(
            cib,
            visit.session().actsForAnother() && cib.at("configuration", "crm_config").isEmpty());
    return Widgets.cardWith(
        lists.enabled() ? "Access lists" : "Access lists (off)",
        tag(
            "div.buttons",
            Stream.of("role", "user", "group")
                .map(kind -> Widgets.button(Links.action("set-acl-" + kind), "Add ", kind))),
        Widgets.rows(
            lists.entries(), "No role, user or group is shown.", ConfigurationCards::entry));
  }

  private static Html entry(AclList.Entry entry) {
    String kind = Ascii.toLowerCase(entry.kind().name());
    boolean role = entry.kind() == AclList.Kind.ROLE;
    return row(
        kind + " " + entry.name(),
        String.join(", ", entry.grants()),
        button(
            role ? "Set permissions" : "Set roles",
            entry.name(),
            Links.action(
                "set-acl-" + kind,
                kind,
                entry.name(),
                role ? "permission" : "role",
                String.join("\n", entry.grants()))),
        button("Remove", entry.name(), Links.action("delete-acl", "entry", entry.id())));
  }

  private static Html row(String name, String detail, Html... buttons) {
    return all(
        tag("div", tag("strong", name), " ", tag("span.quiet", detail)),
        tag("div.buttons", List.of(buttons)));
  }

  private static Html button(String text, String subject, String address) {
    return tag("a.button", attr("href", address), attr("aria-label", text + ": " + subject), text);
  }
}
