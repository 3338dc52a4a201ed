package io.systole.setup.report;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.snapshots.SnapshotFetcher;
import io.systole.admin.timeline.Timeline;
import io.systole.admin.timeline.TimelineScope;
import io.systole.kernel.NodeName;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a diagnostic report.
 *
 * @param nodes the logs and files of each node, by node name
 * @param plans maps file names to contents: the input CIB of each plan, and an index
 */
public record ClusterReport(
    Timeline timeline,
    ImmutableSortedMap<String, Element> nodes,
    ImmutableMap<String, String> plans) {

  public static ClusterReport collect(
      Session session, TimelineScope selection, ReportSources sources) throws AdminException {
    Redaction redaction = selection.redaction();
    ImmutableSortedMap<String, Element> parts = parts(session, selection, sources, redaction);
    Timeline timeline = Timeline.read(session, selection);
    Path secrets = Secrets.of(session.configuration()).folder();
    if (Files.isReadable(secrets)) {
      redaction.learnFiles(secrets);
    }
    SnapshotFetcher archive =
        new SnapshotFetcher(session, selection.names(session), Optional.of(sources::shell));
    return new ClusterReport(
        timeline,
        parts,
        PlanInputCollector.collect(archive, selection.span(), redaction, selection.maxBytes() / 2));
  }

  /** Collects each node's logs and files. Other nodes are asked by ssh. */
  public static ImmutableSortedMap<String, Element> parts(
      Session session, TimelineScope selection, ReportSources sources) throws AdminException {
    return parts(session, selection, sources, selection.redaction());
  }

  private static ImmutableSortedMap<String, Element> parts(
      Session session, TimelineScope selection, ReportSources sources, Redaction redaction)
      throws AdminException {
    String self = session.configuration().node().value();
    Map<String, Element> nodes = new TreeMap<>();
    for (String name : selection.names(session)) {
      ScriptRunner shell = sources.shell(name, self);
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

  String timelineText() {
    return Stream.concat(
            timeline.gaps().stream().map(gap -> "(" + gap.node() + ": " + gap.reason() + ")"),
            timeline.lines().stream())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }
}
