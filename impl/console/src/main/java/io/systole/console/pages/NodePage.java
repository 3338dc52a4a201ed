package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.AdminException;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.plan.Step;
import io.systole.admin.rehearse.FenceCoverage;
import io.systole.admin.rehearse.WhatIf;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.admin.status.NodeUtilization;
import io.systole.admin.status.ServiceStates;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The page of a node: its services, its health, and a preview of putting it in standby. */
final class NodePage {
  private final PageRequest visit;
  private final ClusterDataForPages now;
  private final ClusterState cluster;
  private final Node node;
  private final String name;
  private final ClusterStatus.Node status;

  NodePage(PageRequest visit, String asked) throws AdminException {
    this.visit = visit;
    now = visit.now();
    cluster = now.cluster();
    node = ActivePrimitives.node(cluster, asked);
    name = node.name();
    status =
        Optional.ofNullable(now.status().nodes().get(name))
            .orElseThrow(() -> AdminException.noSuch("node", asked, List.of()));
  }

  Page page() throws AdminException {
    List<ClusterStatus.Failure> failures =
        now.status().failures().stream().filter(one -> one.node().equals(name)).toList();
    Map<String, String> origins = new TreeMap<>();
    now.settings()
        .ofNode(name, SetKind.PARAMETERS)
        .forEach(one -> origins.put(one.name(), Widgets.origin(one)));
    List<Html> attributes =
        new TreeMap<>(node.attributes())
            .entrySet().stream()
                .filter(one -> !one.getKey().startsWith("#") || one.getKey().startsWith("#health"))
                .map(one ->
                    Widgets.fact(
                        one.getKey(),
                        SecretRedaction.STANDARD.value(one.getKey(), one.getValue()),
                        origins.getOrDefault(one.getKey(), "")))
                .toList();
    return Page.live(
        name,
        all(
            !now.isPartial() && status.online() && status.condition() != Condition.UNCLEAN
                ? outlook()
                : absent(),
            StateLabels.progress(now.progress().onNode(name)),
            when(
                !failures.isEmpty(),
                Widgets.card("Failures", FailedOperationsHtml.of(visit, failures))),
            tag("div.columns", services(), Widgets.card("Fence devices", fencing())),
            tag(
                "div.columns",
                Widgets.card("Attributes", Widgets.facts(attributes, "It has no attributes.")),
                load())));
  }

  static Html devices(ClusterDataForPages now, List<FenceDeviceTest> tests, String ifNone) {
    return Widgets.rows(
        tests,
        ifNone,
        test ->
            all(
                tag(
                    "div",
                    Widgets.serviceLink(test.device()),
                    tag(
                        "p.quiet",
                        test.failure()
                            .map(last -> tested("No answer to ", last))
                            .or(() -> test.success().map(last -> tested("Tested by ", last)))
                            .orElse(all("Not tested yet")))),
                now.states().around(test.device()).map(StateLabels::state)));
  }

  private static Html tested(String words, FenceDeviceTest.When last) {
    return all(words, last.node(), ", ", Widgets.time(Instant.ofEpochSecond(last.seconds())));
  }

  private Html absent() throws AdminException {
    return Widgets.answer(
        StateLabels.tone(status),
        now.hasStatus()
            ? name + " is " + StateLabels.condition(status) + "."
            : name + " has no known state.",
        now.redacted(String.join(" ", now.reasons(name).answer())),
        buttons());
  }

  private Html outlook() throws AdminException {
    WhatIf drained =
        WhatIf.of(
            visit.session(),
            now.wholeCib(),
            new WhatIf.Scenario(
                List.of(),
                List.of(),
                List.of(),
                List.of(NodeActions.set(name, NodeActions.STANDBY, true))));
    List<String> obstacles = new ArrayList<>();
    if (visit.isLive()) {
      obstacles.addAll(new Drain(visit.session(), name, Drain.DEFAULT_LIMIT).outlook().obstacles());
    } else if (!drained.down().isEmpty()) {
      obstacles.add(Widgets.names(drained.down()) + " would stop");
    }
    List<String> staying = drained.after().activeOn(name);
    if (obstacles.isEmpty() && !staying.isEmpty()) {
      obstacles.add("the cluster would not move " + Widgets.names(staying) + " away");
    }
    List<Step> steps = ServiceStates.of(drained.plan()).steps();
    String health =
        "It is "
            + StateLabels.condition(status)
            + (now.status().dc().equals(Optional.of(name)) ? " and coordinates the cluster" : "")
            + status.fault().map(fault -> ": " + fault).orElse("")
            + "."
            + now.report().health().unhealthyNodes().stream()
                .filter(one -> one.node().equals(name))
                .findFirst()
                .map(one -> " " + one.sentence() + ".")
                .orElse("");
    return all(
        obstacles.isEmpty()
            ? Widgets.answer(
                StateColor.GOOD,
                "You can take " + name + " down: no service would stay stopped.",
                health,
                buttons())
            : Widgets.answer(
                StateColor.WARNING,
                "Do not take " + name + " down: " + Widgets.sentence(String.join("; ", obstacles)),
                health,
                buttons()),
        Widgets.cardWith(
            "If you drain it",
            Widgets.link(Links.with("/what-if", "lost", name), "What if it loses its power?"),
            StateLabels.steps(steps, "Nothing has to move.")));
  }

  private Html buttons() {
    return all(
        node.standby()
            ? Widgets.button(Links.onNode("unstandby", name), "End standby")
            : all(
                Widgets.button(Links.onNode("drain", name), "Drain"),
                Widgets.button(Links.onNode("standby", name), "Standby")),
        node.maintenance()
            ? Widgets.button(Links.onNode("ready", name), "End maintenance")
            : Widgets.button(Links.onNode("maintenance", name), "Maintenance"),
        tag("a.button.danger", attr("href", Links.onNode("fence", name)), "Fence"),
        Html.when(
            node.unclean(),
            tag(
                "a.button.danger",
                attr("href", Links.onNode("fence-confirm", name)),
                "Confirm that it is off")));
  }

  private Html services() {
    List<Html> here = new ArrayList<>();
    for (ServiceStates.Service service : now.states().services()) {
      ServiceStates.Activity activity = service.places().get(name);
      if (activity != null) {
        here.add(
            all(
                tag("div", Widgets.serviceLink(service.id())),
                Widgets.state(StateLabels.tone(activity), StateLabels.of(activity))));
      }
    }
    return Widgets.card(
        "Services", Widgets.rows(here, StateLabels.noService(status, now.isPartial()), row -> row));
  }

  private Html fencing() {
    FenceCoverage coverage = FenceCoverage.of(cluster, name);
    return all(
        when(
            !coverage.possible() && !now.isPartial(),
            tag("p.empty", Widgets.state(StateColor.WARNING, "No node can fence it now."))),
        devices(
            now,
            now.status().deviceTests().stream()
                .filter(test -> coverage.devices().contains(test.device()))
                .toList(),
            now.isPartial()
                ? "You see no device for this node."
                : "No device has this node as a target."));
  }

  private Html load() {
    return Widgets.card(
        "Utilization",
        Widgets.rows(
            NodeUtilization.of(node).capacities(),
            "It has no utilization attributes.",
            one ->
                all(
                    tag("div", one.name()),
                    tag("span.quiet", one.used(), " of ", one.total()),
                    tag(
                        "progress",
                        attr("aria-label", one.name()),
                        attr("value", one.used()),
                        attr("max", Math.max(1, one.total()))))));
  }
}
