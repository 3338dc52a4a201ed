package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.change.Action;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.pictures.PlanPicture;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.rehearse.WhatIf;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceList;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The page that simulates failures and changes on a copy of the CIB. */
final class WhatIfPage {
  /** The most failures and changes that one simulation may assume. */
  private static final int MAX_ASSUMPTIONS = 64;

  private static final ImmutableList<String> FIELDS =
      ImmutableList.of("lost", "standby", "crashed", "broken", "stopped", "options");

  private static final int OPEN_ROWS = 12;

  private final PageRequest visit;
  private final ClusterDataForPages now;

  WhatIfPage(PageRequest visit) {
    this.visit = visit;
    now = visit.now();
  }

  Page page() throws AdminException {
    Element cib = now.wholeCib();
    boolean asked = FIELDS.stream().anyMatch(field -> !visit.values(field).isEmpty());
    Html answer =
        Widgets.answer(
            StateColor.NEUTRAL,
            "Choose what goes wrong, and see what the cluster would do.",
            "The scheduler works on a copy. Nothing is changed.",
            Html.NONE);
    Html result = Html.NONE;
    try {
      if (asked) {
        WhatIf outcome = WhatIf.of(visit.session(), cib, scenario());
        answer = answer(outcome);
        result = result(outcome);
      }
    } catch (AdminException e) {
      answer =
          Widgets.answer(
              StateColor.WARNING, Widgets.sentence(e.getMessage()), e.remedy(), Html.NONE);
    }
    return Page.live("What if", all(answer, form(), result));
  }

  private WhatIf.Scenario scenario() throws AdminException {
    if (FIELDS.stream().mapToInt(field -> visit.values(field).size()).sum() > MAX_ASSUMPTIONS) {
      throw AdminException.usage(
          "there are more than " + MAX_ASSUMPTIONS + " assumptions", "Choose fewer.");
    }
    List<Action<?>> edits = new ArrayList<>();
    visit
        .values("standby")
        .forEach(node -> edits.add(NodeActions.set(node, NodeActions.STANDBY, true)));
    visit
        .values("stopped")
        .forEach(id -> edits.add(BasicResourceActions.setMeta(id, "target-role", "Stopped")));
    if (!visit.value("options").isBlank()) {
      List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(visit.value("options"));
      edits.add(new SetOptions(SetOptions.Scope.CLUSTER, NameValueArguments.parse(words), false));
    }
    return new WhatIf.Scenario(
        visit.values("lost"), visit.values("crashed"), visit.values("broken"), edits);
  }

  private static Html answer(WhatIf outcome) {
    String detail =
        outcome.causes().stream()
                .map(cause -> "Cause: " + Widgets.sentence(cause) + " ")
                .collect(joining())
            + "Times are estimates. Nothing is changed.";
    if (!outcome.down().isEmpty()) {
      return Widgets.answer(
          StateColor.DOWN, Widgets.names(outcome.down()) + " would stay down.", detail, Html.NONE);
    }
    List<String> down =
        outcome.after().services().stream()
            .filter(one -> !one.fenceDevice() && !one.works() && !one.deviations().isEmpty())
            .map(Service::id)
            .toList();
    if (!down.isEmpty()) {
      return Widgets.answer(
          StateColor.WARNING,
          Widgets.names(down) + " would still be down. No other service would stay down.",
          detail,
          Html.NONE);
    }
    return Widgets.answer(
        StateColor.GOOD,
        outcome.outageMillis().entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(worst ->
                "All services would survive. "
                    + worst.getKey()
                    + " would be back after "
                    + Widgets.duration(worst.getValue())
                    + ".")
            .orElse("No service that is meant to run would be interrupted."),
        detail,
        Html.NONE);
  }

  private Html form() {
    List<String> nodes = now.status().nodes().keySet().asList();
    List<String> primitives =
        ResourceList.of(now.status()).resources().stream().map(ClusterStatus.Resource::id).toList();
    List<String> services =
        now.states().services().stream()
            .filter(one -> !one.fenceDevice())
            .map(Service::id)
            .toList();
    return Widgets.cardWith(
        "Assumptions",
        Widgets.link("/what-if", "Reset"),
        tag(
            "form.body",
            attr("action", "/what-if"),
            flag("data-instant", true),
            tag(
                "div.columns",
                choices("lost", "Nodes lose their power", nodes),
                choices("standby", "Nodes go into standby", nodes)),
            tag(
                "div.columns",
                choices("crashed", "Resources fail once", primitives),
                choices("broken", "Resources fail and stay broken there", primitives)),
            tag(
                "div.columns",
                choices("stopped", "Services are stopped", services),
                tag(
                    "fieldset",
                    tag("legend", "Cluster options change"),
                    tag(
                        "input",
                        attr("name", "options"),
                        attr("size", 44),
                        attr("aria-label", "Cluster options"),
                        attr("placeholder", "no-quorum-policy=freeze"),
                        attr("value", visit.value("options"))))),
            tag(
                "div.buttons",
                tag("button.primary", "Show the result"),
                tag(
                    "span.quiet",
                    "Each other edit of the ",
                    Widgets.link("/configuration", "configuration"),
                    " shows its plan before it is applied."))));
  }

  private Html choices(String field, String legend, List<String> names) {
    List<String> chosen = visit.values(field);
    if (names.size() > MAX_ASSUMPTIONS) {
      return tag(
          "fieldset",
          tag("legend", legend),
          tag(
              "select",
              attr("name", field),
              attr("aria-label", legend),
              flag("multiple", true),
              attr("size", 4),
              names.stream()
                  .map(name -> tag("option", flag("selected", chosen.contains(name)), name))));
    }
    return tag(
        "fieldset",
        tag("legend", legend),
        tag(
            "div.choices",
            when(names.isEmpty(), tag("span.quiet", "There are none.")),
            names.stream()
                .map(name ->
                    tag(
                        "label",
                        tag(
                            "input",
                            attr("type", "checkbox"),
                            attr("name", field),
                            attr("value", name),
                            flag("checked", chosen.contains(name))),
                        name))));
  }

  private static Html result(WhatIf outcome) {
    Map<String, Service> before = new TreeMap<>();
    outcome.before().services().forEach(one -> before.put(one.id(), one));
    List<Service> changed =
        outcome.after().services().stream()
            .filter(one ->
                Optional.ofNullable(before.get(one.id()))
                        .filter(
                            was -> was.state() == one.state() && was.places().equals(one.places()))
                        .isEmpty()
                    || outcome.outageMillis().containsKey(one.id()))
            .sorted(
                Comparator.comparing((Service one) -> !outcome.down().contains(one.id()))
                    .thenComparing(one -> !outcome.outageMillis().containsKey(one.id()))
                    .thenComparing(Service::state))
            .toList();
    Html placement =
        Widgets.folded(
            changed,
            OPEN_ROWS,
            "service",
            some ->
                Widgets.table(
                    "Placement",
                    List.of("Service", "Before", "After", "Interruption"),
                    some.stream()
                        .map(one ->
                            Widgets.row(
                                Widgets.serviceLink(one.id()),
                                Optional.ofNullable(before.get(one.id())).map(WhatIfPage::place),
                                place(one),
                                Optional.ofNullable(outcome.outageMillis().get(one.id()))
                                    .map(Widgets::duration)))));
    return all(
        Widgets.cardWith(
            "Placement",
            tag("span.quiet", outcome.after().services().size() - changed.size(), " unchanged"),
            changed.isEmpty() ? Widgets.empty("Each service stays where it is.") : placement),
        Widgets.card(
            "Steps",
            StateLabels.steps(
                ServiceStates.of(outcome.plan()).steps(), "The cluster takes no step.")),
        Widgets.card(
            "Plan",
            Widgets.orReason(() ->
                Widgets.picture("The plan as a graph", PlanPicture.of(outcome.plan(), true)))));
  }

  private static Html place(Service service) {
    return service.state() == ServiceStates.State.RUNNING
        ? all(StateLabels.where(service))
        : all(
            Widgets.state(StateLabels.tone(service.state()), StateLabels.of(service.state())),
            " ",
            StateLabels.where(service));
  }
}
