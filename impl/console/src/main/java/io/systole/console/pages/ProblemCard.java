package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.tag;

import io.systole.admin.failover.Failover;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.problems.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Renders two cards of a page: the cluster's problems, and which services can fail over. */
record ProblemCard(ClusterDataForPages now) {

  Html of(List<Problem> problems) {
    if (problems.isEmpty()) {
      return Html.NONE;
    }
    return Widgets.cardWith(
        "Needs attention",
        tag("span.quiet", problems.size()),
        Widgets.list("ul.rows.problems", problems, this::item));
  }

  Html failovers(List<Failover> all) {
    return Html.when(
        !all.isEmpty(),
        Widgets.card(
            "Failover",
            Widgets.rows(
                all.stream().sorted(Comparator.comparing(Failover::isPossible)).toList(),
                "",
                one ->
                    all(
                        tag(
                            "div",
                            Widgets.serviceLink(one.service()),
                            " ",
                            now.redacted(one.text())),
                        one.isPossible()
                            ? Widgets.state(StateColor.GOOD, "ready")
                            : Widgets.state(StateColor.WARNING, "no failover")))));
  }

  String sentence(Problem problem) {
    return now.redacted(
        Widgets.sentence(problem.headline() + problem.cause().map(": "::concat).orElse("")));
  }

  List<String> response(Problem problem) {
    return problem.response().lines().stream()
        .map(line -> now.redacted(Widgets.sentence(line)))
        .toList();
  }

  private Html item(Problem problem) {
    StateColor tone =
        problem.severity() == Problem.Severity.CRITICAL ? StateColor.DOWN : StateColor.WARNING;
    return tag(
        "li." + tone.styleClass(),
        tag(
            "div",
            Widgets.state(tone, problem.kind().word()),
            sentence(problem),
            problem.since().map(since -> tag("span.quiet", " ", Widgets.time(since.time()))),
            response(problem).stream().map(line -> tag("p.quiet", line)),
            problem
                .runbook()
                .filter(one -> !isLink(one))
                .map(one -> tag("p.quiet", "Runbook: ", one))),
        tag(
            "div.buttons",
            subject(problem),
            problem.response().remedies().stream().flatMap(one -> button(one).stream()),
            problem
                .runbook()
                .filter(ProblemCard::isLink)
                .map(one -> Widgets.button(one, "Runbook"))));
  }

  private Optional<Html> subject(Problem problem) {
    String name = problem.subject();
    return switch (problem.kind()) {
      case DEVICE_TEST -> Optional.of(Widgets.button(Links.service(name), "Show device"));
      case TOO_MANY, DOWN, NO_TICKET, DEGRADED, FAILURE, NO_FAILOVER, UNMANAGED ->
          Optional.of(Widgets.button(Links.service(name), "Why?")).filter(_ -> now.hasPage(name));
      default ->
          Optional.of(Widgets.button(Links.node(name), "Show node")).filter(_ -> !name.isEmpty());
    };
  }

  /**
   * The button that applies a remedy, if there is one. Confirming a fencing gets no button here:
   * only the node's page offers that, with a warning.
   */
  private static Optional<Html> button(Problem.Remedy remedy) {
    String name = remedy.subject();
    return Optional.ofNullable(
        switch (remedy.action()) {
          case "cleanup" -> Widgets.button(Links.onResource("cleanup", name), "Clean up");
          case "clear" -> Widgets.button(Links.onResource("clear", name), "Clear bans");
          case "unstandby" -> Widgets.button(Links.onNode("unstandby", name), "End standby");
          case "ready" -> Widgets.button(Links.onNode("ready", name), "End maintenance");
          case "set-options" -> Widgets.button(Links.clusterMaintenance(false), "End maintenance");
          default -> null;
        });
  }

  /** Only HTTP and HTTPS addresses become links. Any other scheme could run a script. */
  private static boolean isLink(String runbook) {
    return runbook.matches("(?i)https?://\\S+");
  }
}
