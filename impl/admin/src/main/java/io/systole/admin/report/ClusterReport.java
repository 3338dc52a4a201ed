package io.systole.admin.report;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.Session;
import io.systole.admin.secrets.Redaction;
import io.systole.admin.shell.Shell;
import io.systole.admin.timeline.Selection;
import io.systole.admin.timeline.Timeline;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The material of a report.
 *
 * @param nodes the parts of all nodes, by their names
 */
public record ClusterReport(Timeline timeline, ImmutableSortedMap<String, Element> nodes) {

  public static ClusterReport collect(Session session, Selection selection, ReportSources sources)
      throws AdminException {
    ImmutableSortedMap<String, Element> parts = parts(session, selection, sources);
    return new ClusterReport(Timeline.read(session, selection), parts);
  }

  /** Collects each node's logs and files. Other nodes are asked by ssh. */
  public static ImmutableSortedMap<String, Element> parts(
      Session session, Selection selection, ReportSources sources) throws AdminException {
    String self = session.configuration().node().value();
    Redaction redaction = selection.redaction();
    Map<String, Element> nodes = new TreeMap<>();
    for (String name : selection.names(session)) {
      Shell shell = sources.shell(name, self);
      try {
        nodes.put(
            name,
            NodeName.same(name, self)
                ? NodeReport.collect(session, selection, redaction, sources.logFiles())
                : shell.document(
                    "systole report " + selection.partOptions(session) + sources.partOptions()));
      } catch (AdminException e) {
        String why = e.getMessage() + "; " + e.remedy();
        session.caller().notices().accept("warning: nothing from " + name + ": " + why);
        nodes.put(name, Element.of("node-report").plus(NodeReport.file("all.missing", why + "\n")));
      }
    }
    return ImmutableSortedMap.copyOf(nodes);
  }

  /** The text of {@code timeline.txt}. */
  String timelineText() {
    return Stream.concat(
            timeline.gaps().stream().map(gap -> "(" + gap.node() + ": " + gap.reason() + ")"),
            timeline.lines().stream())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
