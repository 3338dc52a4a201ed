package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.listing.ConstraintList;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ConfigurationLog;
import io.systole.admin.status.ResourceList;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.secrets.RedactedData;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The page of the configuration and of its history, with the author of each change. */
final class ConfigurationPage {
  private static final int MAX_HISTORY = 20;

  private final PageRequest visit;
  private final ClusterDataForPages now;
  private final Element cib;
  private final TableFilter filter;

  ConfigurationPage(PageRequest visit) {
    this.visit = visit;
    now = visit.now();
    cib = now.configuration();
    filter = new TableFilter(visit, "/configuration");
  }

  Page page() throws AdminException {
    if (!visit.value("revision").isEmpty()) {
      return Page.live("Change", revision(visit.value("revision")));
    }
    if (!visit.value("element").isEmpty()) {
      return Page.live("Configuration", element(visit.value("element")));
    }
    List<ConstraintList.Constraint> constraints =
        ConstraintList.of(RedactedData.of(cib), Optional.empty()).constraints();
    List<ClusterStatus.Resource> resources = ResourceList.of(now.status()).resources();
    return Page.live(
        "Configuration",
        all(
            Widgets.answer(
                StateColor.NEUTRAL,
                "The configuration has "
                    + Widgets.count(resources.size(), "resource")
                    + " and "
                    + Widgets.count(constraints.size(), "constraint")
                    + ".",
                cib.has("epoch")
                    ? "Version "
                        + now.status().version()
                        + cib.attribute("update-user")
                            .map(user -> ", last changed by " + user)
                            .orElse("")
                        + "."
                    : "",
                filter.form("Filter by name or agent")),
            resources(resources),
            constraints(constraints),
            new ConfigurationCards(visit).cards(),
            tag("div.columns", options(), Widgets.card("History", visit.later("/parts/history")))));
  }

  private Html resources(List<ClusterStatus.Resource> resources) {
    Map<String, String> tops = new TreeMap<>();
    now.status()
        .resources()
        .forEach(top -> top.primitives().forEach(one -> tops.put(one.id(), top.id())));
    return Widgets.cardWith(
        "Resources",
        tag(
            "div.buttons",
            Widgets.button(Links.action("cleanup"), "Clean up all"),
            Widgets.button(Links.action("create-resource"), "Create resource")),
        filter.table(
            "Resources",
            List.of("Resource", "Agent", "Part of", ""),
            resources.stream().filter(one -> filter.accepts(one.id(), one.agent())).toList(),
            one ->
                Widgets.row(
                    Widgets.serviceLink(one.id()),
                    tag("code", one.agent()),
                    Optional.ofNullable(tops.get(one.id()))
                        .filter(top -> !top.equals(one.id()))
                        .map(Widgets::serviceLink),
                    tag(
                        "div.buttons",
                        labelled(Links.onResource("update-resource", one.id()), "Edit", one.id()),
                        labelled(
                            Links.onResource("delete-resource", one.id()), "Delete", one.id())))));
  }

  private Html constraints(List<ConstraintList.Constraint> constraints) {
    return Widgets.cardWith(
        "Constraints",
        tag(
            "div.buttons",
            Stream.of("location", "colocation", "order")
                .map(kind ->
                    Widgets.button(Links.action("add-constraint", "type", kind), "Add ", kind))),
        filter.table(
            "Constraints",
            List.of("Constraint", "Meaning", ""),
            constraints.stream().filter(one -> filter.accepts(one.id(), one.text())).toList(),
            one ->
                Widgets.row(
                    tag("a.name", attr("href", Links.element(one.id())), one.id()),
                    one.text(),
                    tag(
                        "div.buttons",
                        labelled(
                            Links.action("update-constraint", "constraint", one.id()),
                            "Change",
                            one.id()),
                        labelled(
                            Links.action("delete-constraint", "constraint", one.id()),
                            "Delete",
                            one.id())))));
  }

  private static Html labelled(String address, String verb, String id) {
    return tag("a.button", attr("href", address), attr("aria-label", verb + " " + id), verb);
  }

  private Html options() {
    List<Html> values = new ArrayList<>();
    EffectiveSettings settings = now.settings();
    for (SetOptions.Scope scope : SetOptions.Scope.values()) {
      String prefix = scope == SetOptions.Scope.CLUSTER ? "" : scope.section() + " ";
      settings
          .ofSection(scope.section(), scope.kind())
          .forEach(one -> values.add(Widgets.setting(prefix, one)));
    }
    return Widgets.cardWith(
        "Options",
        tag(
            "div.buttons",
            Widgets.button(Links.action("set-options"), "Edit options"),
            Widgets.button(
                Links.action("set-options", "scope", "resource-defaults"), "Edit defaults"),
            when(
                !now.status().maintenanceMode(),
                Widgets.button(Links.clusterMaintenance(true), "Maintenance"))),
        Widgets.facts(values, "All options have their defaults."));
  }

  static Html history(Session session) throws AdminException {
    return Widgets.rows(
        ConfigurationLog.of(session).entries().stream().limit(MAX_HISTORY).toList(),
        "This node has no history.",
        entry ->
            all(
                tag(
                    "div",
                    Widgets.link(
                        Links.with("/configuration", "revision", Long.toString(entry.number())),
                        entry.version()),
                    " ",
                    author(entry),
                    entry.summary().map(summary -> tag("div.quiet", summary))),
                tag("span.quiet", Widgets.time(entry.time()))));
  }

  private static String author(ConfigurationLog.Entry entry) {
    return entry
        .user()
        .map(user ->
            "by "
                + user
                + entry.node().map(node -> " on " + node).orElse("")
                + entry.author().map(author -> " (" + author + ")").orElse(""))
        .orElse("from another node");
  }

  private Html revision(String number) throws AdminException {
    ConfigurationLog.Revision revision = ConfigurationLog.revision(visit.session(), number);
    ConfigurationLog.Entry entry = revision.entry();
    Optional<String> earlier =
        ConfigurationLog.of(visit.session())
            .before(entry.number())
            .map(one -> Long.toString(one.number()));
    Html difference = Widgets.empty("The history has no earlier version.");
    if (earlier.isPresent()) {
      difference =
          difference(
              ConfigurationDiff.between(
                  ConfigurationLog.revision(visit.session(), earlier.get()).cib(), revision.cib()));
    }
    return all(
        Widgets.answer(
            StateColor.NEUTRAL,
            "Version " + entry.version() + " " + author(entry) + ".",
            Widgets.time(entry.time()),
            all(
                earlier.map(_ ->
                    Widgets.button(
                        Links.action("revert", "number", number, "only", "true"),
                        "Take back this change")),
                earlier.map(one ->
                    Widgets.button(
                        Links.action("revert", "number", one), "Revert to the version before")),
                Widgets.button(
                    Links.action("revert", "number", number), "Revert to this version"))),
        Widgets.card("Difference", difference));
  }

  static Html difference(ConfigurationDiff difference) {
    return difference.isEmpty()
        ? Widgets.empty("The configuration stays as it is.")
        : tag(
            "div.body",
            tag(
                "pre.difference",
                difference.lines().stream()
                    .map(line ->
                        tag(
                            line.strip().startsWith("+")
                                ? "span.added"
                                : line.strip().startsWith("-") ? "span.removed" : "span",
                            line))));
  }

  /** Shows an element by its id. For a nested element, shows the whole constraint or resource. */
  private Html element(String id) throws AdminException {
    Element whole =
        cib.child("configuration").stream()
            .flatMap(all -> all.children().stream())
            .flatMap(section -> section.children().stream())
            .filter(one ->
                one.id().equals(id) || one.descendants().anyMatch(part -> part.id().equals(id)))
            .findFirst()
            .orElseThrow(() -> AdminException.noSuch("element", id, List.of()));
    Optional<ConstraintList.Constraint> constraint =
        ConstraintList.of(RedactedData.of(cib), Optional.empty()).constraints().stream()
            .filter(one -> one.id().equals(whole.id()))
            .findFirst();
    return all(
        Widgets.answer(
            StateColor.NEUTRAL,
            constraint
                    .map(one -> one.id() + " is a constraint: " + one.text())
                    .orElse(id + " is part of the configuration")
                + ".",
            "",
            all(
                constraint.map(one ->
                    Widgets.button(
                        Links.action("delete-constraint", "constraint", one.id()), "Delete")))),
        Widgets.card(
            "Definition", tag("div.body", tag("pre", now.redacted(Xml.writeBare(whole))))));
  }
}
