package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import com.google.gson.JsonPrimitive;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.checks.CheckResults;
import io.systole.admin.checks.ClusterCheckRunner;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.rehearse.Rehearsal;
import io.systole.admin.shell.NodeQueries;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceList;
import io.systole.console.http.Response;
import io.systole.console.http.ServerSentEventStream;
import io.systole.console.web.Request;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The page that simulates failures (a rehearsal), and shows the cluster's checks. */
final class ResiliencePage {
  /** The path of the event stream that sends the simulation's progress and then its result. */
  static final String STREAM = "/resilience/rehearsal";

  private static final int PAIRS = 2000;

  /** With more resources than this, simulating failures is slow, and begins only on request. */
  private static final int MAX_UNASKED = 60;

  /** With more services than this, the simulated failures are shown as a list, not a table. */
  private static final int MAX_COLUMNS = 8;

  private ResiliencePage() {}

  static Page page(PageRequest visit) throws AdminException {
    Element cib = visit.now().wholeCib();
    ClusterStatus status = visit.now().status();
    String mode = visit.value("rehearse");
    Html rehearsal;
    if (mode.isEmpty() && ResourceList.of(status).resources().size() > MAX_UNASKED) {
      rehearsal =
          Widgets.answer(
              StateColor.NEUTRAL,
              "A rehearsal shows which failures stop a service.",
              "With this many resources it may take minutes. Nothing is changed.",
              Widgets.button(Links.with("/resilience", "rehearse", "single"), "Rehearse"));
    } else {
      // The URL has a hash of the cluster's state, so that a state change restarts the simulation.
      String state =
          Integer.toHexString(
              Objects.hash(
                  cib.attribute("epoch", ""),
                  status.nodes().values().stream().map(StateLabels::condition).toList()));
      rehearsal =
          tag(
              "div.steps",
              attr("id", "rehearsal"),
              attr("data-stream", Links.with(STREAM, "rehearse", mode, "state", state)),
              Widgets.answer(
                  StateColor.CHANGING,
                  "The rehearsal is running.",
                  "The scheduler plays each failure on a copy. Nothing is changed.",
                  Html.NONE),
              tag("progress", attr("aria-label", "Rehearsal"), attr("max", 100)));
    }
    return Page.live(
        "Resilience",
        all(
            rehearsal,
            Widgets.card(
                "Checks", tag("div", flag("data-once", true), visit.later("/parts/checks")))));
  }

  static Response stream(Request request) throws AdminException {
    PageRequest visit = PageRequest.of(request);
    Element cib = visit.now().wholeCib();
    boolean pairs = visit.value("rehearse").equals("pairs");
    return Response.events(events -> {
      Html result;
      try {
        Rehearsal rehearsal = new Rehearsal(cib, SavedCib.now(cib));
        Rehearsal.Findings findings =
            request.rehearse(rehearsal, pairs ? PAIRS : 0, percent -> progress(events, percent));
        result = all(answer(findings, pairs), result(findings, rehearsal));
      } catch (AdminException e) {
        result =
            Widgets.answer(
                StateColor.WARNING,
                Widgets.sentence(e.getMessage()),
                e.remedy(),
                Widgets.button(Links.with("/resilience", "rehearse", "single"), "Try again"));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
      events.send("result", new JsonPrimitive(result.toString()).toString());
    });
  }

  /** Sends the progress. If the browser has gone, the exception ends the simulation. */
  private static void progress(ServerSentEventStream events, int percent) {
    try {
      events.send("progress", Integer.toString(percent));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Html answer(Rehearsal.Findings findings, boolean pairs) {
    List<String> alone =
        findings.stoppages().stream()
            .filter(one -> one.failures().size() == 1)
            .map(Rehearsal.Stoppage::service)
            .distinct()
            .toList();
    String sentence =
        !alone.isEmpty()
            ? "One failure is enough to stop " + Widgets.names(alone) + "."
            : findings.stoppages().isEmpty()
                ? "No rehearsed failure stops a service."
                : "No single failure stops a service, but two failures can.";
    return Widgets.answer(
        !alone.isEmpty()
            ? StateColor.DOWN
            : findings.stoppages().isEmpty() ? StateColor.GOOD : StateColor.WARNING,
        sentence,
        all(
            Widgets.count(findings.played(), pairs ? "case" : "single failure"),
            " rehearsed ",
            Widgets.time(Instant.now()),
            findings.absent().isEmpty()
                ? "."
                : ", without " + Widgets.names(findings.absent()) + "."),
        when(
            !pairs,
            Widgets.button(Links.with("/resilience", "rehearse", "pairs"), "Rehearse pairs too")));
  }

  private static Html result(Rehearsal.Findings findings, Rehearsal rehearsal) {
    return all(
        findings.warnings().stream()
            .limit(Widgets.MAX_ITEMS)
            .map(text -> tag("p.notice.tone-warning", Widgets.sentence(text))),
        when(
            !findings.groups().isEmpty(),
            Widgets.card(
                "Causes and remedies",
                Widgets.rows(
                    findings.groups(), "", group -> tag("pre", String.join("\n", group.lines()))))),
        Widgets.cardWith(
            "Failures against services",
            tag("span.quiet", "each stoppage, and the longest outage of each service"),
            table(findings)),
        rehearsal
            .worst()
            .map(worst ->
                Widgets.card(
                    "The worst single failure",
                    Widgets.picture("The worst single failure", worst.chart().svg()))));
  }

  private static Html table(Rehearsal.Findings findings) {
    Table<String, String, Html> cells = Tables.newCustomTable(new LinkedHashMap<>(), TreeMap::new);
    findings
        .stoppages()
        .forEach(one ->
            cells.put(
                String.join(", then ", one.failures()),
                one.service(),
                Widgets.state(StateColor.DOWN, "stays down")));
    findings
        .outages()
        .forEach(one ->
            cells
                .row(String.join(", then ", one.failures()))
                .putIfAbsent(
                    one.service(),
                    Widgets.state(
                        StateColor.GOOD, "back after " + Widgets.duration(one.millis()))));
    if (cells.isEmpty()) {
      return Widgets.empty("No failure interrupts a service.");
    }
    List<String> services = List.copyOf(cells.columnKeySet());
    if (services.size() > MAX_COLUMNS) {
      return Widgets.rows(
          List.copyOf(cells.cellSet()),
          "",
          cell ->
              all(
                  tag("div", cell.getRowKey()),
                  Widgets.serviceLink(cell.getColumnKey()),
                  cell.getValue()));
    }
    return Widgets.table(
        "Failures against services",
        Stream.concat(Stream.of("Failure"), services.stream()).toList(),
        cells.rowMap().entrySet().stream()
            .map(row ->
                tag(
                    "tr",
                    tag("td", row.getKey()),
                    services.stream()
                        .map(id ->
                            tag("td", row.getValue().getOrDefault(id, tag("span.quiet", "–")))))));
  }

  static Html checks(Request request) throws AdminException {
    List<Map.Entry<String, CheckResults.Finding>> findings =
        checkResults(request.session()).scopes().stream()
            .flatMap(scope -> scope.findings().stream().map(one -> Map.entry(scope.name(), one)))
            .sorted(Comparator.comparing(one -> tone(one.getValue()), Comparator.reverseOrder()))
            .toList();
    ClusterDataForPages now = PageRequest.of(request).now();
    return Widgets.rows(
        findings,
        "All checks pass.",
        entry -> {
          CheckResults.Finding one = entry.getValue();
          return tag(
              "div.finding",
              Widgets.state(tone(one), one.silenced().isPresent() ? "silenced" : one.severity()),
              tag(
                  "div",
                  tag("p", Widgets.sentence(now.redacted(one.found()))),
                  tag(
                      "p.quiet",
                      entry.getKey(),
                      " · ",
                      one.id(),
                      one.expected().isEmpty() ? "" : " · expected: " + one.expected(),
                      one.silenced().map(text -> " · " + text)),
                  when(!one.remedy().isEmpty(), tag("pre", now.redacted(one.remedy())))));
        });
  }

  private static CheckResults checkResults(Session session) throws AdminException {
    NodeQueries.requireUnrestricted(session);
    return ClusterCheckRunner.run(session);
  }

  private static StateColor tone(CheckResults.Finding finding) {
    return switch (finding.silenced().isPresent() ? "" : finding.severity()) {
      case "error" -> StateColor.DOWN;
      case "warning" -> StateColor.WARNING;
      default -> StateColor.NEUTRAL;
    };
  }
}
