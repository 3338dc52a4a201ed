package io.systole.admin.report;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.Shell;
import io.systole.cib.resources.PosixPattern;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parts of all nodes, by their names. */
public record ClusterReport(TimeSpan span, ImmutableSortedMap<String, Element> nodes) {
  /** Leaves room for the escapes of XML below the limit of a document. */
  private static final long MAX_PER_NODE = 20_000_000;

  /** Decisions, their causes and their results; not the routine. */
  private static final Pattern EVENT =
      Pattern.compile(
          "^\\S+Z (WARN|ERROR)|: (view |plans: |has \\S+ fenced|fencing of |the"
              + " node stops|supervisor runs)| does \\w+ of"
              + " |_(start|stop|promote|demote|migrate_\\w+)_0: |_monitor_[1-9]\\d*: rc"
              + " (?![08],)");

  /**
   * The nodes and the time of a report.
   *
   * @param nodes empty for all
   * @param hidden patterns for the names of further values to hide
   */
  public record Request(TimeSpan span, List<String> nodes, List<String> hidden, long maxBytes) {}

  public static ClusterReport collect(Session session, Request request) throws AdminException {
    TimeSpan span = request.span();
    String self = session.configuration().node().value();
    List<String> names = request.nodes().isEmpty() ? session.members() : request.nodes();
    long share = Math.min(MAX_PER_NODE, request.maxBytes() / Math.max(1, names.size()));
    List<String> patterns = request.hidden();
    Predicate<String> hidden = matching(patterns);
    String hiding =
        patterns.stream().map(one -> " --hide=" + Shell.quoted(one)).collect(Collectors.joining());
    Map<String, Element> nodes = new TreeMap<>();
    for (String name : names) {
      Shell shell = NodeShell.of(name, self, NodeShell.BRIEF);
      try {
        nodes.put(
            name,
            NodeName.same(name, self)
                ? NodeReport.collect(session, span, share, new Redaction(hidden))
                : shell.document(
                    "systole report --part -S --max-size "
                        + share / 1e6
                        + " "
                        + span.arguments()
                        + hiding));
      } catch (AdminException e) {
        String why = e.getMessage() + "; " + e.remedy();
        session.caller().notices().accept("warning: nothing from " + name + ": " + why);
        nodes.put(name, Element.of("node-report").plus(NodeReport.file("all.missing", why + "\n")));
      }
    }
    return new ClusterReport(span, ImmutableSortedMap.copyOf(nodes));
  }

  private static Predicate<String> matching(List<String> patterns) throws AdminException {
    Predicate<String> any = _ -> false;
    for (String text : patterns) {
      PosixPattern pattern =
          PosixPattern.compile(text)
              .orElseThrow(() ->
                  AdminException.usage(
                      "--hide '" + text + "' can't be read",
                      "Give an extended regular expression."));
      any = any.or(name -> pattern.find(name).isPresent());
    }
    return any;
  }

  /** The events of all nodes, by their own clocks. */
  public String timeline() {
    Set<String> events = new TreeSet<>();
    files(NodeReport.LOG).flatMap(String::lines).filter(EVENT.asPredicate()).forEach(events::add);
    Map<String, Element> changes = new TreeMap<>();
    try {
      for (String history : files(NodeReport.CHANGES).toList()) {
        Xml.parse(history).children().stream()
            .filter(one -> !one.attribute("node", "").isEmpty())
            .forEach(one -> changes.putIfAbsent(one.attribute("version", ""), one));
      }
      changes.forEach((version, change) -> {
        Instant time = Instant.parse(change.attribute("time", ""));
        if (!time.isBefore(span.from()) && !time.isAfter(span.to())) {
          events.add(
              lenientFormat(
                  "%s INFO  cib@%s: %s changes the configuration to version %s",
                  NodeLogs.TIME.format(time),
                  change.attribute("node", ""),
                  change.attribute("user", ""),
                  version));
        }
      });
    } catch (XmlException | DateTimeParseException e) {
      events.add("(a history of the configuration can't be read: " + e.getMessage() + ")");
    }
    return events.stream().map(event -> event + "\n").collect(Collectors.joining());
  }

  private Stream<String> files(String name) {
    return nodes.values().stream()
        .flatMap(node -> node.children().stream())
        .filter(file -> file.attribute("name", "").equals(name))
        .map(Element::text);
  }
}
