package io.systole.tools.status;

import com.google.common.base.Strings;
import io.systole.admin.failover.Failover;
import io.systole.admin.problems.Problem;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.ResourceGraph;
import io.systole.cib.values.Score;
import io.systole.kernel.PlainText;
import io.systole.scheduler.state.ClusterState;
import io.systole.tools.command.Terminal;
import io.systole.tools.store.StoreText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats a status report as text: the summary, followed by all non-empty sections. */
final class StatusReportText {

  private static final int NAME_WIDTH = 24;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm:ss", Locale.ROOT);

  private static final int MAX_FAILOVERS = 24;

  private final Terminal terminal;
  private final ZoneId zone;
  private final List<String> lines = new ArrayList<>();

  private StatusReportText(Terminal terminal, ZoneId zone) {
    this.terminal = terminal;
    this.zone = zone;
  }

  static List<String> lines(StatusReport report, Terminal terminal, ZoneId zone) {
    StatusReportText text = new StatusReportText(terminal, zone);
    text.lines.addAll(new SummaryText(terminal, zone).lines(report.cluster()));
    text.problems(report.problems());
    text.section(
        "Under way",
        report.progress().running().stream()
            .map(one -> name(PlainText.line(one.resource())) + one.text()));
    text.section(
        "Waiting",
        Stream.concat(
            report.progress().waiting().stream().map(one -> name(one.resource()) + one.text()),
            report.progress().otherDuties().stream()
                .map(one -> name(PlainText.line(one.resource())) + one.text())));
    text.section("Failover", failovers(report.failovers()));
    text.section("Fail counts", report.failCounts().stream().map(text::failCount));
    // List only bans made by "resource move" or "resource ban": they are easily forgotten.
    text.section(
        "Bans by hand",
        report.bans().stream()
            .filter(ban -> ban.constraint().startsWith("cli-ban-"))
            .map(StatusReportText::ban));
    text.section("Tickets", report.tickets().stream().map(StatusReportText::ticket));
    text.section(
        "Quorum and changes",
        report.problems().stream()
            .filter(one -> one.kind() == Problem.Kind.CHANGES)
            .flatMap(one ->
                Stream.concat(report.changes().sentences().stream(), one.details().stream())));
    report.pendingRevert().ifPresent(text::revert);
    report.daemons().ifPresent(text::daemons);
    return text.lines;
  }

  /**
   * Lists each service's failover. Above {@code MAX_FAILOVERS} possible failovers, only the slowest
   * one and the impossible ones are listed.
   */
  private static Stream<String> failovers(List<Failover> all) {
    List<Failover> possible = all.stream().filter(Failover::isPossible).toList();
    if (possible.size() <= MAX_FAILOVERS) {
      return all.stream().map(StatusReportText::failover);
    }
    Failover slowest =
        Collections.max(
            possible, Comparator.comparingLong(one -> one.outage().orElseThrow().millis()));
    return Stream.concat(
        all.stream().filter(one -> !one.isPossible()).map(StatusReportText::failover),
        Stream.of(
            failover(slowest),
            (possible.size() - 1) + " other services can fail over in at most that time"));
  }

  private static String failover(Failover one) {
    return name(one.service()) + one.text();
  }

  /** Adds the problems. A resource that runs on too many nodes also gets a line at the top. */
  private void problems(List<Problem> problems) {
    lines.addAll(
        1,
        problems.stream()
            .filter(one -> one.kind() == Problem.Kind.TOO_MANY)
            .map(one -> terminal.bad("TOO MANY: " + one.headline()))
            .toList());
    lines.addAll(
        new ProblemText(terminal)
            .section(problems.stream().filter(one -> one.kind() != Problem.Kind.CHANGES).toList()));
  }

  private void section(String title, Stream<String> entries) {
    List<String> all = entries.map(entry -> "  " + entry).toList();
    if (!all.isEmpty()) {
      add("", terminal.bold(title));
      lines.addAll(all);
    }
  }

  private String failCount(StatusReport.FailCount one) {
    boolean limited = one.threshold() > 0 && one.threshold() < Score.INFINITY;
    return name(one.resource())
        + Score.text(one.count())
        + (limited ? " of " + one.threshold() : "")
        + " on "
        + one.node()
        + one.lastFailure().map(time -> ", last on " + time(time)).orElse("");
  }

  private static String ban(ResourceGraph.Location ban) {
    return name(ban.resource())
        + (ban.promoted() ? "not promoted on " : "not on ")
        + ban.node()
        + "; undo with: systole resource clear "
        + ban.resource();
  }

  private static String ticket(ClusterState.Ticket ticket) {
    return name(ticket.id())
        + (ticket.granted() ? "granted" : "revoked")
        + (ticket.standby() ? ", standby" : "");
  }

  private void revert(StatusReport.Revert revert) {
    add(
        "",
        terminal.bold("Pending revert"),
        "  The cluster undoes the applied change on "
            + time(revert.deadline())
            + ", unless these run then: "
            + String.join(", ", revert.services()));
  }

  private void daemons(DaemonStatus daemons) {
    daemons
        .store()
        .ifPresent(store -> {
          add("");
          lines.addAll(new StoreText(terminal).lines(store));
        });
    section("Last alerts of this node", daemons.alerts().stream().map(this::alert));
    daemons
        .strangers()
        .forEach(name -> add(name + " is not counted: it is no <member> in systole.xml"));
  }

  private String alert(DaemonStatus.AlertResult result) {
    boolean ok = result.status().equals("ok");
    return name(result.alert())
        + (ok ? terminal.good("ok") : terminal.bad("failed"))
        + (result.recipient().isEmpty() ? "" : " to " + result.recipient())
        + " on "
        + time(result.finished())
        + (ok ? "" : ": " + result.reason().orElse(""));
  }

  private static String name(String name) {
    return Strings.padEnd(name + " ", NAME_WIDTH, ' ');
  }

  private String time(Instant time) {
    return TIME.withZone(zone).format(time);
  }

  private void add(String... more) {
    lines.addAll(List.of(more));
  }
}
