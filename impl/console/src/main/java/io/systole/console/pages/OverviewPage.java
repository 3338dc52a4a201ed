package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.pictures.StateColor;
import io.systole.admin.plan.Step;
import io.systole.admin.problems.Problem;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ServiceStates.Activity;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The start page: the problems of the cluster, and the nodes of each service. */
final class OverviewPage {
  /** With more nodes than this, the page has a table of services, not a column per node. */
  private static final int MAX_COLUMNS = 5;

  private static final int MAX_TILES = 24;
  private static final int MAX_STEPS = 12;

  private final PageRequest visit;
  private final ClusterDataForPages now;
  private final List<Service> services;

  OverviewPage(PageRequest visit) {
    this.visit = visit;
    now = visit.now();
    services = now.states().services().stream().filter(one -> !one.fenceDevice()).toList();
  }

  Page page() {
    List<Problem> problems = now.problems(visit);
    Optional<Problem> alarm = alarm(problems);
    ProblemCard cards = new ProblemCard(now);
    boolean columns = now.status().nodes().size() <= MAX_COLUMNS && services.size() <= MAX_TILES;
    return Page.live(
        alarm
            .map(one -> now.redacted(severalDown(one, problems).orElse(one.headline())))
            .orElse("Overview"),
        all(
            answer(problems, alarm),
            cards.of(problems),
            columns ? all(columns(), inactive()) : all(nodes(), table()),
            underWay(),
            Widgets.orReason(() -> cards.failovers(now.failovers(visit.session()))),
            tag(
                "div.columns",
                fencing(),
                Widgets.cardWith(
                    "Recent events",
                    Widgets.link("/incidents", "Incidents"),
                    visit.later("/parts/events")))));
  }

  /**
   * The critical problem for the page's headline. An unfenced lost node is chosen only if nothing
   * else is critical, because a service that is down matters more.
   */
  private static Optional<Problem> alarm(List<Problem> problems) {
    return problems.stream()
        .filter(one -> one.severity() == Problem.Severity.CRITICAL)
        .min(Comparator.comparing(one -> one.kind() == Problem.Kind.UNCLEAN));
  }

  private static Optional<String> severalDown(Problem alarm, List<Problem> problems) {
    List<String> down =
        problems.stream()
            .filter(one -> one.kind() == Problem.Kind.DOWN && one.severity() == alarm.severity())
            .map(Problem::subject)
            .toList();
    return Optional.of(Widgets.names(down) + " are down" + alarm.duration())
        .filter(_ -> alarm.kind() == Problem.Kind.DOWN && down.size() > 1);
  }

  private Html answer(List<Problem> problems, Optional<Problem> alarm) {
    long online = now.status().nodes().values().stream().filter(ClusterStatus.Node::online).count();
    String detail =
        now.hasStatus()
            ? online
                + " of "
                + Widgets.count(now.status().nodes().size(), "node")
                + " online."
                + (stopped().isEmpty()
                    ? ""
                    : " Stopped on purpose: " + Widgets.names(stopped()) + ".")
            : "The CIB has no status, or your account may not read it.";
    return alarm
        .map(one ->
            Widgets.answer(
                StateColor.DOWN,
                severalDown(one, problems)
                    .map(Widgets::sentence)
                    .orElseGet(() -> new ProblemCard(now).sentence(one)),
                detail,
                Html.NONE))
        .orElseGet(() -> answerAtRest(problems, detail));
  }

  private Html answerAtRest(List<Problem> problems, String detail) {
    Html create = Widgets.button(Links.action("create-resource"), "Create resource");
    if (services.isEmpty() || !now.hasStatus()) {
      return Widgets.answer(
          StateColor.NEUTRAL,
          services.isEmpty() ? "There is no service yet." : "The state of the services is unknown.",
          detail,
          create);
    }
    List<String> partly =
        services.stream()
            .filter(one ->
                one.works() && one.primitives().stream().anyMatch(part -> part.working() == 0))
            .map(Service::id)
            .toList();
    long running = services.stream().filter(Service::works).count() - partly.size();
    String sentence =
        running < services.size()
            ? running
                + " of "
                + Widgets.count(services.size(), "service")
                + (running == 1 ? " runs" : " run")
            : running == 1
                ? services.getFirst().id() + " runs"
                : "All " + running + " services run";
    if (!partly.isEmpty()) {
      sentence += ", " + Widgets.names(partly) + " only in part";
    }
    return problems.isEmpty()
        ? Widgets.answer(
            partly.isEmpty() && running > 0 ? StateColor.GOOD : StateColor.NEUTRAL,
            sentence + ".",
            detail,
            create)
        : Widgets.answer(
            StateColor.WARNING,
            sentence
                + ", but "
                + Widgets.count(problems.size(), "thing")
                + (problems.size() == 1 ? " needs" : " need")
                + " attention.",
            detail,
            create);
  }

  private List<String> stopped() {
    return services.stream()
        .flatMap(one ->
            one.state() == State.STOPPED
                ? Stream.of(one.id())
                : one.primitives().stream()
                    .filter(part -> part.state() == HealthState.STOPPED)
                    .map(InstanceHealth::resource))
        .toList();
  }

  private Html underWay() {
    List<Step> steps = now.states().steps().stream().filter(step -> !step.blocked()).toList();
    List<String> operations = now.progress().sentences();
    if ((steps.isEmpty() && operations.isEmpty()) || !now.hasStatus()) {
      return Html.NONE;
    }
    return Widgets.card(
        "Under way",
        when(
            !steps.isEmpty(),
            tag(
                "ol.chain",
                steps.stream()
                    // If the list will be cut, move the steps that interrupt a service to the
                    // front.
                    .sorted(
                        Comparator.comparing(step ->
                            steps.size() > MAX_STEPS
                                && StateLabels.tone(step) == StateColor.NEUTRAL))
                    .limit(MAX_STEPS)
                    .map(step ->
                        tag("li." + StateLabels.tone(step).styleClass(), StateLabels.step(step))),
                when(
                    steps.size() > MAX_STEPS,
                    tag("li.tone-neutral", "and ", steps.size() - MAX_STEPS, " more")))),
        when(!operations.isEmpty(), Widgets.rows(operations, "", line -> tag("p", line))));
  }

  private Html columns() {
    return tag(
        "div.nodes", attr("id", "nodes"), now.status().nodes().values().stream().map(this::column));
  }

  private Html column(ClusterStatus.Node node) {
    List<Html> tiles =
        services.stream()
            .flatMap(one ->
                Stream.ofNullable(one.places().get(node.name()))
                    .map(activity -> tile(one, node.name(), activity)))
            .toList();
    return tag(
        "section.node." + StateLabels.tone(node).styleClass(),
        attr("id", "node-" + node.name()),
        tag("header", tag("h2", Widgets.nodeLink(node.name())), condition(node)),
        tag(
            "ul",
            tiles.isEmpty()
                ? tag("li.quiet", StateLabels.noService(node, now.isPartial()))
                : tiles));
  }

  private Html condition(ClusterStatus.Node node) {
    boolean coordinates = now.status().dc().equals(Optional.of(node.name()));
    return tag(
        "a.state." + StateLabels.tone(node).styleClass(),
        attr("href", Links.node(node.name())),
        now.hasStatus() ? StateLabels.condition(node) : "unknown",
        coordinates ? ", DC" : "");
  }

  private static Html tile(Service service, String node, Activity activity) {
    StateColor tone = StateLabels.tone(activity);
    return tag(
        "li.tile." + tone.styleClass(),
        attr("id", "tile-" + node + "/" + service.id()),
        Widgets.serviceLink(service.id()),
        Widgets.state(tone, activity == Activity.LOST ? "was here" : StateLabels.of(activity)),
        when(
            !service.kind().equals("primitive"),
            tag(
                "small",
                service.kind(),
                " of ",
                Widgets.names(service.members()),
                " · ",
                StateLabels.count(service),
                " running")));
  }

  private Html inactive() {
    List<Service> nowhere = services.stream().filter(one -> one.places().isEmpty()).toList();
    return when(
        !nowhere.isEmpty(),
        Widgets.card(
            "On no node",
            Widgets.rows(
                nowhere,
                "",
                one ->
                    all(
                        tag("div", Widgets.serviceLink(one.id())),
                        StateLabels.state(one),
                        when(
                            one.state() == State.STOPPED,
                            Widgets.button(Links.onResource("start", one.id()), "Start"))))));
  }

  private Html nodes() {
    return Widgets.card(
        "Nodes",
        tag(
            "ul.chips",
            now.status().nodes().values().stream()
                .map(node -> {
                  long held =
                      services.stream()
                          .filter(one -> one.places().containsKey(node.name()))
                          .count();
                  return tag(
                      "li",
                      Widgets.nodeLink(node.name()),
                      condition(node),
                      tag("small.quiet", " ", Widgets.count(held, "service")));
                })));
  }

  private Html table() {
    TableFilter filter = new TableFilter(visit, "/");
    List<Service> matching =
        services.stream()
            .filter(one ->
                filter.accepts(
                    one.id(),
                    StateLabels.of(one.state()),
                    String.join(" ", one.members()),
                    String.join(" ", one.places().keySet())))
            .sorted(
                Comparator.comparing((Service one) -> one.state() == State.STOPPED)
                    .thenComparing(Service::state))
            .toList();
    return Widgets.cardWith(
        "Services",
        filter.form("Name, node or state"),
        filter.table(
            "Services",
            List.of("Service", "State", "Running", "Nodes", "Kind"),
            matching,
            one ->
                Widgets.row(
                    Widgets.serviceLink(one.id()),
                    StateLabels.state(one),
                    when(one.state() != State.UNKNOWN, StateLabels.count(one)),
                    StateLabels.where(one),
                    tag("span.quiet", one.kind()))));
  }

  private Html fencing() {
    return Widgets.card(
        "Fence devices",
        NodePage.devices(
            now,
            now.status().deviceTests(),
            now.isPartial() ? "You see no fence device." : "No fence device is configured."));
  }
}
