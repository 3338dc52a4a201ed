package io.systole.console.api;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentDescription;
import io.systole.admin.agents.AgentList;
import io.systole.admin.checks.CheckResults;
import io.systole.admin.checks.ClusterCheckRunner;
import io.systole.admin.cib.Redaction;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.file.Export;
import io.systole.admin.incidents.Incidents;
import io.systole.admin.listing.AclList;
import io.systole.admin.listing.AlertList;
import io.systole.admin.listing.ConstraintList;
import io.systole.admin.listing.FenceLevelList;
import io.systole.admin.listing.TagList;
import io.systole.admin.listing.TicketList;
import io.systole.admin.options.OptionList;
import io.systole.admin.past.PastReasons;
import io.systole.admin.past.PastSnapshot;
import io.systole.admin.past.PastStatus;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.rehearse.Rehearsal;
import io.systole.admin.rules.RuleCheck;
import io.systole.admin.rules.RuleResults;
import io.systole.admin.secrets.SecretList;
import io.systole.admin.status.AgentTrace;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ConfigurationLog;
import io.systole.admin.status.FenceHistory;
import io.systole.admin.status.NodeList;
import io.systole.admin.status.ResourceDefinition;
import io.systole.admin.status.ResourceGraph;
import io.systole.admin.status.ResourceList;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.why.Reasons;
import io.systole.cib.CibSection;
import io.systole.cib.secrets.RedactedData;
import io.systole.console.http.RequestFields;
import io.systole.console.web.DisplayedCluster;
import io.systole.console.web.Request;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** The table of the API's read-only endpoints. Each request queries the cluster anew. */
final class ReadOnlyEndpoints {

  private static final int PAIRS = 2000;
  private static final long MAX_JOURNAL_BYTES = 8_000_000;

  record Section(Element xml) {}

  static final ImmutableList<ReadOnlyEndpoint> ALL =
      ImmutableList.of(
          ReadOnlyEndpoint.of("/status", "status", request -> StatusReport.of(request.session())),
          ReadOnlyEndpoint.of(
              "/nodes",
              "node list",
              request -> NodeList.of(request.session().cib().ask(new ClusterStatus.Summary()))),
          ReadOnlyEndpoint.of(
              "/resources",
              "resource list",
              request -> ResourceList.of(request.session().cib().ask(new ClusterStatus.Summary()))),
          ReadOnlyEndpoint.of(
              "/resources/{id}",
              "resource show",
              request ->
                  ResourceDefinition.of(request.session(), cib(request), request.segment("id"))),
          ReadOnlyEndpoint.of("/resources/{id}/why", "why", ReadOnlyEndpoints::why, "node"),
          ReadOnlyEndpoint.of(
                  "/resources/{id}/trace",
                  "resource trace",
                  ReadOnlyEndpoints::trace,
                  "node",
                  "calls")
              .waiting(),
          ReadOnlyEndpoint.of(
              "/constraints",
              "constraint list",
              request ->
                  ConstraintList.of(
                      RedactedData.of(cib(request)), request.fields().optional("subject")),
              "subject"),
          ReadOnlyEndpoint.of(
              "/fence-levels",
              "fence-level list",
              request -> FenceLevelList.of(RedactedData.of(cib(request)))),
          ReadOnlyEndpoint.of(
              "/fence-history",
              "fence-history",
              request -> FenceHistory.of(request.session().cluster())),
          ReadOnlyEndpoint.of("/tags", "tag list", request -> TagList.of(cib(request))),
          ReadOnlyEndpoint.of("/tickets", "ticket list", request -> TicketList.of(cib(request))),
          ReadOnlyEndpoint.of("/acls", "acl list", request -> AclList.of(request.session().cib())),
          ReadOnlyEndpoint.of(
              "/secrets", "secret list", request -> SecretList.ofThisNode(request.session())),
          ReadOnlyEndpoint.of(
              "/alerts", "alert list", request -> AlertList.of(RedactedData.of(cib(request)))),
          ReadOnlyEndpoint.of(
              "/options",
              "options",
              request -> OptionList.of(request.fields().all("name"), request.session().cib()),
              "name"),
          ReadOnlyEndpoint.of(
              "/agents",
              "agent list",
              request ->
                  AgentList.of(
                      request.session().agentCatalog(),
                      request.fields().optional("text").orElse("")),
              "text"),
          ReadOnlyEndpoint.of(
              "/agents/{agent}",
              "agent show",
              request ->
                  AgentDescription.of(request.session().agentCatalog(), request.segment("agent"))),
          ReadOnlyEndpoint.of(
              "/rules", "rule", ReadOnlyEndpoints::rules, "id", "date", "node", "resource"),
          ReadOnlyEndpoint.of(
              "/timeline",
              "timeline",
              request -> Timeline.read(request.session(), journals(request, "1h")),
              "from",
              "to"),
          ReadOnlyEndpoint.of(
              "/incidents",
              "incidents",
              request -> Incidents.read(request.session(), journals(request, "168h")),
              "from",
              "to"),
          ReadOnlyEndpoint.of(
              "/past/status", "status --at", request -> PastStatus.of(past(request)), "at"),
          ReadOnlyEndpoint.of(
              "/past/resources/{id}/why",
              "why --at",
              request ->
                  PastReasons.of(
                      past(request), request.segment("id"), request.fields().optional("node")),
              "at",
              "node"),
          ReadOnlyEndpoint.of("/check", "cluster check", ReadOnlyEndpoints::check),
          ReadOnlyEndpoint.of("/plan", "plan", ReadOnlyEndpoints::plan),
          ReadOnlyEndpoint.of("/diagram", "diagram", ReadOnlyEndpoints::diagram, "resource"),
          ReadOnlyEndpoint.of("/rehearsal", "rehearse", ReadOnlyEndpoints::rehearse, "pairs"),
          ReadOnlyEndpoint.of(
              "/export", "export", request -> Export.of(Request.withoutSecrets(cib(request)))),
          ReadOnlyEndpoint.of("/cib", "cib query", ReadOnlyEndpoints::section, "section"),
          ReadOnlyEndpoint.of(
              "/history", "cib log", request -> ConfigurationLog.of(request.session())),
          ReadOnlyEndpoint.of(
              "/history/{number}",
              "cib show",
              request -> ConfigurationLog.revision(request.session(), request.segment("number"))));

  private ReadOnlyEndpoints() {}

  private static AgentTrace trace(Request request) throws AdminException {
    return request.trace(
        request.segment("id"),
        request.fields().optional("node"),
        AgentTrace.Wanted.calls(request.fields().optional("calls")));
  }

  private static Element cib(Request request) throws AdminException {
    return request.session().cib().query("");
  }

  private static Reasons why(Request request) throws AdminException {
    return Reasons.ask(
        request.session(),
        request.segment("id"),
        request.fields().optional("node"),
        origin(request));
  }

  private static Section section(Request request) throws AdminException {
    String name = request.fields().optional("section").orElse("");
    if (CibSection.of(name).isEmpty()) {
      throw AdminException.usage(
          "a CIB has no section '" + name + "'", "It has " + CibSection.known() + ".");
    }
    // The status may quote a secret. Redact the configuration first and discard the result, so that
    // the Redaction object knows which values to hide.
    Redaction redaction = new Redaction(_ -> false);
    Element _ = redaction.of(request.session().cib().query("configuration"));
    return new Section(redaction.of(request.session().cib().query(name)));
  }

  private static PlanPreview plan(Request request) throws AdminException {
    return request
        .session()
        .cib()
        .ask(new PlanPreview.PlanQuestion(Optional.empty(), origin(request)));
  }

  private static ResourceGraph diagram(Request request) throws AdminException {
    Element cib = cib(request);
    ResourceGraph graph = ResourceGraph.of(cib, SavedCib.now(cib));
    Optional<String> resource = request.fields().optional("resource");
    return resource.isPresent() ? graph.around(resource.get()) : graph;
  }

  private static RuleResults rules(Request request) throws AdminException {
    RequestFields fields = request.fields();
    RuleCheck check =
        new RuleCheck(cib(request), RuleCheck.moment(fields.optional("date").orElse(null)));
    return RuleResults.of(
        check,
        fields.all("id"),
        check.asked(fields.optional("node"), fields.optional("resource"), Optional.empty()));
  }

  private static Rehearsal.Findings rehearse(Request request) throws AdminException {
    Integer pairs =
        Ints.tryParse(request.fields().optional("pairs").orElse(Integer.toString(PAIRS)));
    if (pairs == null || pairs < 0 || pairs > PAIRS) {
      throw AdminException.usage("'pairs' is no such number", "Give 0 to " + PAIRS + ".");
    }
    DisplayedCluster.View view = request.view();
    if (!AclVisibility.of(view.whole(), view.cib()).showsCluster()) {
      throw AclVisibility.refusal("a rehearsal");
    }
    return request.rehearse(
        new Rehearsal(view.whole(), Instant.now().getEpochSecond()), pairs, _ -> {});
  }

  private static TimelineScope journals(Request request, String from) throws AdminException {
    RequestFields fields = request.fields();
    TimeSpan span =
        TimeSpan.of(
            fields.optional("from").orElse(from),
            fields.optional("to").orElse("0s"),
            ZonedDateTime.now(ZoneId.systemDefault()));
    return new TimelineScope(span, List.of(), List.of(), MAX_JOURNAL_BYTES, false);
  }

  private static PastSnapshot past(Request request) throws AdminException {
    String time = request.fields().optional("at").orElse("0s");
    return PastSnapshot.at(
        request.session(),
        PastSnapshot.when(time, ZonedDateTime.now(ZoneId.systemDefault()), List.of(), false));
  }

  private static CheckResults check(Request request) throws AdminException {
    request.session().requireOwnCluster();
    return ClusterCheckRunner.run(request.session());
  }

  private static Origin origin(Request request) {
    return request.site().cluster().file().isPresent() ? Origin.SAVED : Origin.LIVE;
  }
}
