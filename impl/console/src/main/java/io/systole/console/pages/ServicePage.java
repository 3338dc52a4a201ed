package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.file.CommandFile;
import io.systole.admin.listing.ConstraintList;
import io.systole.admin.pictures.ClusterDiagram;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.problems.Problem;
import io.systole.admin.settings.Setting;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceDefinition;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.admin.why.Reasons;
import io.systole.admin.why.ScoreTable;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.RedactedData;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The page of a service: its state, and the reasons for its placement. */
final class ServicePage {
  /** With more services than this, the dependency diagram shows only the direct neighbors. */
  private static final int MAX_BOXES = 4;

  /** The page shows this many score tables, and folds the others away. */
  private static final int MAX_TABLES = 4;

  private static final int MAX_ROWS = 5;

  private final PageRequest visit;
  private final ClusterDataForPages now;
  private final String id;
  private final ResourceDefinition definition;
  private final ClusterStatus.Resource resource;
  private final List<String> members;

  ServicePage(PageRequest visit, String id) throws AdminException {
    this.visit = visit;
    this.id = id;
    now = visit.now();
    definition = ResourceDefinition.of(now.configuration(), id);
    resource =
        now.status()
            .resource(id)
            .orElseThrow(() -> AdminException.noSuch("resource", id, List.of()));
    members = resource.primitives().stream().map(ClusterStatus.Resource::id).toList();
  }

  Page page() throws AdminException {
    Reasons reasons = now.reasons(id);
    List<ConstraintList.Constraint> constraints =
        ConstraintList.of(RedactedData.of(now.configuration()), Optional.of(id)).constraints();
    Optional<Service> service = now.states().around(members.isEmpty() ? id : members.getFirst());
    List<ClusterStatus.Failure> failures = now.failures(id);
    String name = service.map(Service::id).orElse(id);
    List<Problem> problems =
        now.problems(visit).stream().filter(one -> one.subject().equals(name)).toList();
    Optional<Problem> down =
        problems.stream().filter(one -> one.kind() == Problem.Kind.DOWN).findFirst();
    ProblemCard cards = new ProblemCard(now);
    return Page.live(
        down.map(Problem::headline).orElse(id),
        all(
            answer(service, down),
            cards.of(problems),
            when(!resource.children().isEmpty(), instances()),
            StateLabels.progress(
                now.progress()
                    .ofResources(
                        now.cluster().resources().stream()
                            .filter(one -> one.configId().equals(id))
                            .toList())),
            when(
                !failures.isEmpty(),
                Widgets.card("Failures", FailedOperationsHtml.of(visit, failures))),
            Widgets.orReason(() ->
                cards.failovers(
                    now.failovers(visit.session()).stream()
                        .filter(one -> one.service().equals(name))
                        .toList())),
            when(
                !reasons.steps().isEmpty(),
                Widgets.card("Planned", StateLabels.steps(reasons.steps(), ""))),
            Widgets.card(
                "Why",
                Widgets.rows(
                    reasons.answer(),
                    "The scheduler gives no reason.",
                    line -> tag("p", now.redacted(line)))),
            RelevantNodeAttributesCard.card(now, constraints, members),
            Widgets.folded(
                reasons.scores().stream().limit(Widgets.MAX_ITEMS).toList(),
                MAX_TABLES,
                "member",
                some -> tag("div.columns", some.stream().map(ServicePage::scores))),
            Widgets.card("Dependencies", Widgets.orReason(this::diagram)),
            Widgets.card(
                "History",
                visit.later(
                    Links.with("/parts/outages", "service", service.map(Service::id).orElse(id)))),
            tag("div.columns", settings(), constraints(constraints))));
  }

  private Html answer(Optional<Service> service, Optional<Problem> down) {
    State state = service.map(Service::state).orElse(State.UNKNOWN);
    String name = service.map(Service::id).orElse(id);
    String where = service.map(StateLabels::where).orElse("");
    String sentence =
        switch (state) {
          case DOWN, STARTING ->
              " is down"
                  + down.map(Problem::duration).orElse("")
                  + down.flatMap(Problem::cause).map(now::redacted).map(": "::concat).orElse("")
                  + ".";
          case TOO_MANY -> " is active too often: on " + where + ".";
          case NO_TICKET -> " waits for its ticket.";
          case PARTLY_STOPPED -> " runs in part on " + where + ".";
          case DEGRADED ->
              " is degraded"
                  + service.flatMap(StateLabels::deviation).map(text -> ": " + text).orElse("")
                  + ".";
          case CHANGING -> " is changing.";
          case UNMANAGED -> " is not managed by the cluster.";
          case STOPPED -> " is stopped on purpose.";
          case RUNNING -> " runs on " + where + ".";
          case UNKNOWN -> " has no known state.";
        };
    Optional<InstanceHealth> member =
        health().stream()
            .filter(one ->
                !name.equals(id) && one.resource().equals(id) && one.state() != HealthState.HEALTHY)
            .findFirst();
    return Widgets.answer(
        member.map(one -> StateLabels.tone(one.state())).orElse(StateLabels.tone(state)),
        member
            .map(one -> one.sentence() + ".")
            .orElse(
                name.equals(id)
                    ? id + sentence
                    : id + " is part of " + name + ", which" + sentence),
        all(
            resource.agent().isEmpty() ? resource.kind() + " of" : resource.agent(),
            resource.children().stream()
                .map(child ->
                    all(
                        child.equals(resource.children().getFirst()) ? " " : ", ",
                        Widgets.link(Links.service(child.id()), child.id()))),
            when(!name.equals(id), ", in ", Widgets.link(Links.service(name), name))),
        buttons(state));
  }

  private Html buttons(State state) {
    boolean stopped =
        resource.wanted().filter(role -> Ascii.equalsIgnoreCase(role, "stopped")).isPresent();
    return all(
        when(
            now.cluster().resources().stream()
                .anyMatch(one -> one.configId().equals(id) && one.outermost().promotable()),
            Widgets.button(Links.onResource("switchover", id), "Switch over")),
        Widgets.button(Links.onResource("move", id), "Move"),
        stopped
            ? Widgets.button(Links.onResource("start", id), "Start")
            : Widgets.button(Links.onResource("stop", id), "Stop"),
        Widgets.button(Links.onResource("restart", id), "Restart"),
        Widgets.button(Links.onResource("refresh", id), "Probe again"),
        now.cluster().resources().stream()
                .anyMatch(
                    one -> one.configId().equals(id) && one.pausedUntil() > now.cluster().now())
            ? Widgets.button(Links.onResource("resume-monitor", id), "Resume monitors")
            : Widgets.button(Links.onResource("pause-monitor", id), "Pause monitors"),
        Widgets.button(Links.trace(id), "Trace"),
        when(
            state != State.STARTING && state != State.CHANGING,
            Widgets.button(Links.onResource("cleanup", id), "Clean up")),
        now.cluster().resources().stream()
                .anyMatch(
                    one -> one.configId().equals(id) && !Values.bool(one.meta("is-managed"), true))
            ? Widgets.button(Links.onResource("manage", id), "Manage")
            : Widgets.button(Links.onResource("unmanage", id), "Unmanage"));
  }

  private List<InstanceHealth> health() {
    return now.report().health().primitives().stream()
        .filter(one -> members.contains(one.resource()))
        .toList();
  }

  private Html instances() {
    return Widgets.card(
        "Members",
        Widgets.rows(
            health(),
            "It has none.",
            one ->
                all(
                    tag("div", Widgets.serviceLink(one.resource())),
                    Widgets.state(StateLabels.tone(one.state()), one.text()))));
  }

  private static Html scores(ScoreTable table) {
    String title = "Scores of " + table.name();
    return Widgets.card(
        title, Widgets.folded(table.nodes(), MAX_ROWS, "node", some -> scores(title, some)));
  }

  private static Html scores(String title, List<ScoreTable.NodeScore> nodes) {
    return Widgets.table(
        title,
        List.of("Node", "Score", "Reasons"),
        nodes.stream()
            .map(node ->
                Widgets.row(
                    all(
                        Widgets.nodeLink(node.node()),
                        when(node.chosen(), tag("div", Widgets.state(StateColor.GOOD, "chosen")))),
                    tag("strong.score", node.allowed() ? Score.text(node.total()) : "–"),
                    all(
                        node.obstacle().map(text -> tag("p", node.node(), " ", text)),
                        node.parts().stream().map(ServicePage::part),
                        when(
                            node.parts().isEmpty() && node.obstacle().isEmpty(),
                            tag(
                                "span.quiet",
                                node.allowed()
                                    ? "no preference"
                                    : "no location constraint allows it"))))));
  }

  private static Html part(ScoreTable.Part part) {
    return tag(
        "p",
        tag(
            part.score() < 0 ? "span.removed" : "span.added",
            part.score() > 0 ? "+" : "",
            Score.text(part.score())),
        " ",
        part.element()
            .map(id -> all(part.reason(), " (", Widgets.link(Links.element(id), id), ")"))
            .orElse(all(part.reason())));
  }

  private Html diagram() throws AdminException {
    ResourceGraph all = ResourceGraph.of(now.ownCib(), SavedCib.now(now.ownCib())).around(id);
    if (all.dependencies().isEmpty()) {
      return Widgets.empty("No order or colocation links it to another service.");
    }
    ResourceGraph shown = all.resources().size() > MAX_BOXES ? all.beside(id) : all;
    int left = all.resources().size() - shown.resources().size();
    return all(
        Widgets.picture(
            "Dependencies",
            ClusterDiagram.of(
                new ResourceGraph(
                    ImmutableList.of(),
                    shown.resources(),
                    shown.dependencies(),
                    shown.locations()))),
        when(
            left > 0,
            Widgets.empty(
                "It has indirect constraints with ",
                Widgets.count(left, "further service"),
                ". See: ",
                tag("code", CommandFile.line(List.of("diagram", id))))));
  }

  private Html settings() {
    List<Html> values = new ArrayList<>();
    for (Setting one : now.settings().ofResource(id)) {
      values.add(
          Widgets.setting(
              one.kind() == SetKind.PARAMETERS
                  ? ""
                  : one.kind() == SetKind.OPTIONS ? "meta " : "utilization ",
              one));
    }
    for (Element operation :
        definition
            .definition()
            .child("operations")
            .map(Element::children)
            .orElse(ImmutableList.of())) {
      values.add(
          Widgets.fact(
              "op " + operation.attribute("name", "") + " " + operation.attribute("interval", ""),
              operation
                  .attribute("timeout")
                  .map(timeout -> "timeout " + timeout)
                  .orElse("default timeout"),
              ""));
    }
    return Widgets.cardWith(
        "Parameters",
        tag(
            "div.buttons",
            Widgets.button(Links.onResource("update-resource", id), "Edit"),
            Widgets.button(Links.onResource("delete-resource", id), "Delete")),
        Widgets.facts(values, "It has no settings."));
  }

  private Html constraints(List<ConstraintList.Constraint> own) {
    boolean moved =
        own.stream()
            .anyMatch(
                one -> one.id().startsWith("cli-") || one.id().startsWith(TemporaryChanges.PREFIX));
    return Widgets.cardWith(
        "Constraints",
        when(moved, Widgets.button(Links.onResource("clear", id), "Clear moves")),
        Widgets.rows(
            own,
            "No constraint names it.",
            one ->
                tag(
                    "div",
                    Widgets.link(Links.element(one.id()), one.id()),
                    tag("p.quiet", one.text()))));
  }
}
