package io.systole.tools.status;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.tools.Terminal;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;

/** How the last calls of a node's alert agents ended. Other nodes have results of their own. */
final class AlertResults {

  private static final int NAME_WIDTH = 24;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm:ss", Locale.ROOT);

  private AlertResults() {}

  /** The results of the node that is asked, by alert and recipient; none if it does not answer. */
  static ImmutableList<Element> of(ClusterClient cluster, Element cib) {
    if (cib.at("configuration", "alerts", "alert").isEmpty()) {
      return ImmutableList.of();
    }
    try {
      return cluster.alertResults().children().stream()
          .sorted(
              Comparator.comparing((Element result) -> result.attribute("alert", ""))
                  .thenComparing(result -> result.attribute("recipient", "")))
          .collect(ImmutableList.toImmutableList());
    } catch (AdminException e) {
      // The rest of the status is known, and shows whether the node takes part.
      return ImmutableList.of();
    }
  }

  /** For people. */
  static ImmutableList<String> lines(
      ImmutableList<Element> results, Terminal terminal, ZoneId zone) {
    if (results.isEmpty()) {
      return ImmutableList.of();
    }
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    lines.add("", terminal.bold("Last alerts of this node"));
    results.forEach(result -> lines.add("  " + line(result, terminal, zone)));
    return lines.build();
  }

  private static String line(Element result, Terminal terminal, ZoneId zone) {
    String recipient = result.attribute("recipient", "");
    Long finished = Longs.tryParse(result.attribute("finished", ""));
    String when =
        TIME.withZone(zone).format(Instant.ofEpochSecond(finished == null ? 0 : finished));
    boolean ok = result.attribute("status", "").equals("ok");
    return Strings.padEnd(result.attribute("alert", ""), NAME_WIDTH, ' ')
        + (ok ? terminal.good("ok") : terminal.bad("failed"))
        + (recipient.isEmpty() ? "" : " to " + recipient)
        + " on "
        + when
        + (ok ? "" : ": " + result.attribute("reason", ""));
  }

  /** For programs. */
  static Element xml(ImmutableList<Element> results) {
    Element.Builder alerts = Element.builder("alerts");
    for (Element result : results) {
      Element.Builder told = Element.builder("alert");
      told.attribute("id", result.attribute("alert", ""))
          .attribute("recipient", result.attribute("recipient", ""))
          .attribute("kind", result.attribute("kind", ""))
          .attribute("finished", result.attribute("finished", ""))
          .attribute("status", result.attribute("status", ""))
          .attribute("reason", result.attribute("reason"));
      alerts.child(told.build());
    }
    return alerts.build();
  }
}
