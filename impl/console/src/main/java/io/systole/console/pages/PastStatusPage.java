package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.past.Moment;
import io.systole.admin.past.PastReasons;
import io.systole.admin.past.PastSnapshot;
import io.systole.admin.past.PastStatus;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.snapshots.Source;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.why.Reasons;
import io.systole.admin.why.ScoreTable;
import io.systole.cib.values.Score;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page of the cluster at an earlier time, with the reasons for a resource's placement. */
final class PastStatusPage {

  static final String PATH = "/past";

  private static final String AT = "at";
  private static final String ABOUT = "about";
  private static final int MAX_RESOURCES = 500;

  private final PageRequest visit;
  private final String time;
  private final String about;

  PastStatusPage(PageRequest visit) {
    this.visit = visit;
    this.time = visit.value(AT).strip();
    this.about = visit.value(ABOUT).strip();
  }

  static Html plans(List<Source> plans) {
    return when(!plans.isEmpty(), Widgets.card("Plans", planRows(plans, "")));
  }

  Page page() throws AdminException {
    if (time.isEmpty()) {
      return page(StateColor.NEUTRAL, "Choose a time to see the cluster as it was.", "", Html.NONE);
    }
    try {
      PastSnapshot past =
          PastSnapshot.at(
              visit.session(),
              PastSnapshot.when(time, ZonedDateTime.now(ZoneOffset.UTC), List.of(), false));
      return about.isEmpty()
          ? status(PastStatus.of(past))
          : reasons(PastReasons.of(past, about, Optional.empty()));
    } catch (AdminException e) {
      if (e.kind() != Kind.USAGE && e.kind() != Kind.NO_SUCH) {
        throw e;
      }
      return page(StateColor.WARNING, Widgets.sentence(e.getMessage()), e.remedy(), Html.NONE);
    }
  }

  private Page page(StateColor tone, String sentence, Object detail, Html body) {
    Html form =
        tag(
            "form.card.body",
            attr("action", PATH),
            input(AT, "Time", "Such as 30min, 14:05 or 2026-12-24 14:05; in UTC.", time),
            input(ABOUT, "Resource or node", "Empty for the whole cluster.", about),
            tag("div.buttons", tag("button.primary", "Show")));
    return Page.fixed(
        "Look back",
        all(
            Widgets.answer(tone, sentence, detail, Widgets.button("/incidents", "Incidents")),
            body,
            form));
  }

  private static Html input(String name, String label, String help, String value) {
    return FormControls.field(
        name, label, help, tag("input", FormControls.named(name), attr("value", value)));
  }

  private Page status(PastStatus past) {
    Moment moment = past.moment();
    ClusterStatus cluster = past.status().cluster();
    List<ClusterStatus.Resource> resources =
        cluster.resources().stream().flatMap(PastStatusPage::leaves).toList();
    Html nodes =
        Widgets.table(
            "Nodes",
            List.of("Node", "State"),
            cluster.nodes().values().stream()
                .map(one ->
                    Widgets.row(
                        link(moment.at(), one.name()),
                        Widgets.state(StateLabels.tone(one), StateLabels.condition(one)))));
    Html places =
        Widgets.table(
            "Resources",
            List.of("Resource", "State"),
            resources.stream()
                .limit(MAX_RESOURCES)
                .map(one -> Widgets.row(link(moment.at(), one.id()), place(one))));
    return page(
        StateColor.NEUTRAL,
        "The cluster as it was" + (cluster.quorate() ? "." : ", without quorum."),
        basis(moment),
        all(
            limits(moment),
            when(
                moment.source().kind() == Source.Kind.PLAN, steps("Planned then", moment.source())),
            tag(
                "div.columns",
                Widgets.cardWith(
                    "Resources",
                    tag(
                        "span.quiet",
                        when(resources.size() > MAX_RESOURCES, "The first ", MAX_RESOURCES, ". "),
                        "Choose one to see why."),
                    places),
                Widgets.card("Nodes", nodes)),
            failures(cluster.failures())));
  }

  private Page reasons(PastReasons past) {
    Moment moment = past.moment();
    String first =
        past.then()
            .or(() -> past.decision().map(PastReasons.Decision::reasons))
            .flatMap(reasons -> reasons.answer().stream().findFirst())
            .orElse(about + " was not configured then.");
    return page(
        StateColor.NEUTRAL,
        first,
        all(basis(moment), " ", Widgets.link(address(moment.at(), ""), "The whole cluster then")),
        all(
            limits(moment),
            past.then().map(then -> explanation("Why, at that time", List.of(), then)),
            past.decision()
                .map(one ->
                    all(
                        steps("The last decision", one.plan()),
                        explanation("Why it was decided", one.departure(), one.reasons()))),
            when(
                !past.plans().isEmpty(),
                Widgets.card("The last plans", planRows(past.plans(), about))),
            past.next()
                .map(next -> Widgets.card("The next plan", planRows(List.of(next), about)))));
  }

  private static Html basis(Moment moment) {
    return all(Widgets.time(moment.at()), ", by ", moment.source().text(), ".");
  }

  private static Html limits(Moment moment) {
    return all(
        Stream.concat(
                moment.gaps().stream()
                    .map(gap -> gap.node() + ": " + Widgets.sentence(gap.reason())),
                moment.notes().stream())
            .limit(Widgets.MAX_ITEMS)
            .map(sentence -> tag("p.notice.tone-warning", sentence)),
        when(
            !moment.since().isEmpty(),
            Widgets.card(
                "Later events that this does not show",
                Widgets.rows(
                    moment.since(),
                    "",
                    one ->
                        all(tag("div", EventListRenderer.text(one)), Widgets.time(one.time()))))));
  }

  private static Html steps(String title, Source plan) {
    return Widgets.cardWith(
        title,
        tag("span.quiet", plan.name(), " of the DC ", plan.dc(), ", ", Widgets.time(plan.time())),
        Widgets.rows(
            plan.inWords().steps(),
            "It had only probes, monitors or clean-ups.",
            one -> tag("div", one)),
        when(
            plan.otherSteps() > 0,
            Widgets.empty("and ", Widgets.count(plan.otherSteps(), "other step"))));
  }

  private static Html explanation(String title, List<String> first, Reasons reasons) {
    List<String> sentences = Stream.concat(first.stream(), reasons.answer().stream()).toList();
    return all(
        Widgets.card(
            title,
            Widgets.rows(sentences, "", one -> tag("div", one)),
            reasons.scores().stream().limit(Widgets.MAX_ITEMS).map(PastStatusPage::scores)),
        failures(reasons.failures()));
  }

  /** A table of past scores. It has no links, because their targets may have been deleted. */
  private static Html scores(ScoreTable table) {
    return Widgets.table(
        "Scores of " + table.resource(),
        List.of("Node", "Score of " + table.resource(), "Reasons"),
        table.nodes().stream()
            .map(row ->
                Widgets.row(
                    all(
                        row.node(),
                        when(row.chosen(), " ", Widgets.state(StateColor.GOOD, "chosen"))),
                    row.allowed() ? Score.text(row.total()) : "not allowed",
                    all(
                        row.obstacle().map(obstacle -> tag("p", "the node ", obstacle)),
                        row.parts().stream()
                            .map(part ->
                                tag(
                                    "p",
                                    Score.text(part.score()) + " " + part.reason(),
                                    part.element().map(id -> all(" ", tag("code", id)))))))));
  }

  private static Html failures(List<ClusterStatus.Failure> failures) {
    return when(
        !failures.isEmpty(),
        tag("section.card", Widgets.rows(failures, "", one -> tag("div", "Failed: ", one.text()))));
  }

  private static Html planRows(List<Source> plans, String name) {
    return Widgets.rows(
        plans,
        "",
        plan ->
            tag(
                "div",
                Widgets.link(address(plan.time(), name), plan.inWords().stepsText()),
                tag(
                    "p.quiet",
                    plan.name(),
                    " of the DC ",
                    plan.dc(),
                    ", ",
                    Widgets.time(plan.time()))));
  }

  private static Stream<ClusterStatus.Resource> leaves(ClusterStatus.Resource resource) {
    return resource.children().isEmpty() || !resource.states().isEmpty()
        ? Stream.of(resource)
        : resource.children().stream().flatMap(PastStatusPage::leaves);
  }

  private static String place(ClusterStatus.Resource resource) {
    return resource.states().isEmpty()
        ? "Stopped"
        : resource.states().entrySet().stream()
            .map(one -> one.getValue() + " on " + one.getKey())
            .collect(Collectors.joining(", "));
  }

  private static Html link(Instant at, String name) {
    return tag("a.name", attr("href", address(at, name)), name);
  }

  private static String address(Instant at, String name) {
    String exact = EventTexts.TIME.format(at);
    return name.isEmpty() ? Links.with(PATH, AT, exact) : Links.with(PATH, AT, exact, ABOUT, name);
  }
}
