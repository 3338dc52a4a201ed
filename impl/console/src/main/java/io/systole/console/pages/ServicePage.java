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
import io.systole.admin.pictures.Tone;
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
import io.systole.cib.secrets.Redacted;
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
  /** With more services than this, the diagram shows only the direct constraints. */
  private static final int MAX_BOXES = 4;

  /** The score tables, and the rows of each, that are shown. Further ones are folded. */
  private static final int MAX_TABLES = 4;

  private static final int MAX_ROWS = 5;

  private final Visit visit;
  private final Situation now;
  private final String id;
  private final ResourceDefinition definition;
  private final ClusterStatus.Resource resource;
  private final List<String> members;

  ServicePage(Visit visit, String id) throws AdminException {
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
        ConstraintList.of(Redacted.of(now.configuration()), Optional.of(id)).constraints();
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
            Words.progress(
                now.progress()
                    .ofResources(
                        now.cluster().resources().stream()
                            .filter(one -> one.configId().equals(id))
                            .toList())),
            when(!failures.isEmpty(), Parts.card("Failures", Failures.of(visit, failures))),
            Parts.orReason(() ->
                cards.failovers(
                    now.failovers(visit.session()).stream()
                        .filter(one -> one.service().equals(name))
                        .toList())),
            when(
                !reasons.steps().isEmpty(),
                Parts.card("Planned", Words.steps(reasons.steps(), ""))),
            Parts.card(
                "Why",
                Parts.rows(
                    reasons.answer(),
                    "The scheduler gives no reason.",
                    line -> tag("p", now.redacted(line)))),
            DecidingAttributes.card(now, constraints, members),
            Parts.folded(
                reasons.scores().stream().limit(Parts.MAX_ITEMS).toList(),
                MAX_TABLES,
                "member",
                some -> tag("div.columns", some.stream().map(ServicePage::scores))),
            Parts.card("Dependencies", Parts.orReason(this::diagram)),
            Parts.card(
                "History",
                visit.later(
                    Links.with("/parts/outages", "service", service.map(Service::id).orElse(id)))),
            tag("div.columns", settings(), constraints(constraints))));
  }

  private Html answer(Optional<Service> service, Optional<Problem> down) {
    State state = service.map(Service::state).orElse(State.UNKNOWN);
    String name = service.map(Service::id).orElse(id);
    String where = service.map(Words::where).orElse("");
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
                  + service.flatMap(Words::deviation).map(text -> ": " + text).orElse("")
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
    return Parts.answer(
        member.map(one -> Words.tone(one.state())).orElse(Words.tone(state)),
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
                        Parts.link(Links.service(child.id()), child.id()))),
            when(!name.equals(id), ", in ", Parts.link(Links.service(name), name))),
        buttons(state));
  }

  private Html buttons(State state) {
    boolean stopped =
        resource.wanted().filter(role -> Ascii.equalsIgnoreCase(role, "stopped")).isPresent();
    return all(
        when(
            now.cluster().resources().stream()
                .anyMatch(one -> one.configId().equals(id) && one.outermost().promotable()),
            Parts.button(Links.onResource("switchover", id), "Switch over")),
        Parts.button(Links.onResource("move", id), "Move"),
        stopped
            ? Parts.button(Links.onResource("start", id), "Start")
            : Parts.button(Links.onResource("stop", id), "Stop"),
        Parts.button(Links.onResource("restart", id), "Restart"),
        Parts.button(Links.onResource("refresh", id), "Probe again"),
        now.cluster().resources().stream()
                .anyMatch(
                    one -> one.configId().equals(id) && one.pausedUntil() > now.cluster().now())
            ? Parts.button(Links.onResource("resume-monitor", id), "Resume monitors")
            : Parts.button(Links.onResource("pause-monitor", id), "Pause monitors"),
        Parts.button(Links.trace(id), "Trace"),
        when(
            state != State.STARTING && state != State.CHANGING,
            Parts.button(Links.onResource("cleanup", id), "Clean up")),
        now.cluster().resources().stream()
                .anyMatch(
                    one -> one.configId().equals(id) && !Values.bool(one.meta("is-managed"), true))
            ? Parts.button(Links.onResource("manage", id), "Manage")
            : Parts.button(Links.onResource("unmanage", id), "Unmanage"));
  }

  private List<InstanceHealth> health() {
    return now.report().health().primitives().stream()
        .filter(one -> members.contains(one.resource()))
        .toList();
  }

  private Html instances() {
    return Parts.card(
        "Members",
        Parts.rows(
            health(),
            "It has none.",
            one ->
                all(
                    tag("div", Parts.serviceLink(one.resource())),
                    Parts.state(Words.tone(one.state()), one.text()))));
  }

  private static Html scores(ScoreTable table) {
    String title = "Scores of " + table.name();
    return Parts.card(
        title, Parts.folded(table.nodes(), MAX_ROWS, "node", some -> scores(title, some)));
  }

  private static Html scores(String title, List<ScoreTable.NodeScore> nodes) {
    return Parts.table(
        title,
        List.of("Node", "Score", "Reasons"),
        nodes.stream()
            .map(node ->
                Parts.row(
                    all(
                        Parts.nodeLink(node.node()),
                        when(node.chosen(), tag("div", Parts.state(Tone.GOOD, "chosen")))),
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
            .map(id -> all(part.reason(), " (", Parts.link(Links.element(id), id), ")"))
            .orElse(all(part.reason())));
  }

  private Html diagram() throws AdminException {
    ResourceGraph all = ResourceGraph.of(now.ownCib(), SavedCib.now(now.ownCib())).around(id);
    if (all.dependencies().isEmpty()) {
      return Parts.empty("No order or colocation links it to another service.");
    }
    ResourceGraph shown = all.resources().size() > MAX_BOXES ? all.beside(id) : all;
    int left = all.resources().size() - shown.resources().size();
    return all(
        Parts.picture(
            "Dependencies",
            ClusterDiagram.of(
                new ResourceGraph(
                    ImmutableList.of(),
                    shown.resources(),
                    shown.dependencies(),
                    shown.locations()))),
        when(
            left > 0,
            Parts.empty(
                "It has indirect constraints with ",
                Parts.count(left, "further service"),
                ". See: ",
                tag("code", CommandFile.line(List.of("diagram", id))))));
  }

  private Html settings() {
    List<Html> values = new ArrayList<>();
    for (Setting one : now.settings().ofResource(id)) {
      values.add(
          Parts.setting(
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
          Parts.fact(
              "op " + operation.attribute("name", "") + " " + operation.attribute("interval", ""),
              operation
                  .attribute("timeout")
                  .map(timeout -> "timeout " + timeout)
                  .orElse("default timeout"),
              ""));
    }
    return Parts.cardWith(
        "Parameters",
        tag(
            "div.buttons",
            Parts.button(Links.onResource("update-resource", id), "Edit"),
            Parts.button(Links.onResource("delete-resource", id), "Delete")),
        Parts.facts(values, "It has no settings."));
  }

  private Html constraints(List<ConstraintList.Constraint> own) {
    boolean moved =
        own.stream()
            .anyMatch(
                one -> one.id().startsWith("cli-") || one.id().startsWith(TemporaryChanges.PREFIX));
    return Parts.cardWith(
        "Constraints",
        when(moved, Parts.button(Links.onResource("clear", id), "Clear moves")),
        Parts.rows(
            own,
            "No constraint names it.",
            one ->
                tag(
                    "div",
                    Parts.link(Links.element(one.id()), one.id()),
                    tag("p.quiet", one.text()))));
  }
}
