package io.systole.setup.report;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.AdminException;
import io.systole.admin.Version;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.cib.Redaction;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.admin.timeline.TimeSpan;
import io.systole.admin.timeline.TimelineScope;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One node's part of a report: {@code <node-report>} with a {@code <file>} for each source. */
final class NodeReport {
  private final Redaction redaction;
  private final Map<String, String> files = new LinkedHashMap<>();

  @FunctionalInterface
  private interface Source {
    String read() throws AdminException, IOException;
  }

  private NodeReport(Redaction redaction) {
    this.redaction = redaction;
  }

  /** Collects this node's logs and files up to the size limit, even if the daemons are down. */
  static Element collect(
      Session session, TimelineScope selection, Redaction redaction, List<String> logFiles)
      throws AdminException {
    TimeSpan span = selection.span();
    long most = selection.share(session);
    NodeReport report = new NodeReport(redaction);
    NodeConfiguration node = session.configuration();
    ClusterClient cluster = session.cluster();
    ScriptRunner shell = NodeShell.local(NodeShell.BRIEF);
    redaction.learnFiles(Secrets.of(node).folder());
    report.add("version.txt", () -> Version.line() + "\n" + shell.must("uname -a"));
    if (Files.exists(node.file())) {
      report.add(
          "systole.xml", () -> new String(Files.readAllBytes(node.file()), StandardCharsets.UTF_8));
    }
    report.add("daemons.xml", () -> Xml.writeIndented(cluster.supervisorState()));
    report.add("fencing.xml", () -> Xml.writeIndented(cluster.fenceHistory()));
    report.add("changes.xml", () -> Xml.writeIndented(cluster.query(Element.of("history"))));
    report.add("systole.log", () -> NodeLogs.read(node.log(), span, most / 2));
    report.add("cib.xml", () -> Xml.writeIndented(report.redaction.of(cluster.query(""))));
    report.add(
        "stored-cib.xml",
        () ->
            Xml.writeIndented(
                report.redaction.of(
                    shell.document(
                        "cd "
                            + ScriptRunner.quoted(node.state().toString())
                            + "/cib; cat \"$(ls -v cib-*.xml | tail -n 1)\""))));
    if (node.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
      report.add(
          "corosync.conf",
          () -> shell.must("grep -v '^[[:space:]]*key[[:space:]]*:' " + CorosyncConf.DEFAULT));
      report.add(
          "corosync.log",
          () ->
              shell.must(
                  lenientFormat(
                      "journalctl --utc -o short-iso-precise -u corosync -S @%s -U @%s | tail"
                          + " -c %s",
                      span.from().getEpochSecond(), span.to().getEpochSecond() + 1, most / 8)));
    }
    for (String file : logFiles) {
      long bytes = most / 8 / logFiles.size();
      report.add(
          "log" + Path.of(file).toAbsolutePath().toString().replaceAll("[^A-Za-z0-9.]+", "-"),
          () -> shell.must("tail -c " + bytes + " -- " + ScriptRunner.quoted(file)));
    }
    return report.within(most);
  }

  static Element file(String name, String text) {
    return Element.builder("file").attribute("name", name).text(text).build();
  }

  private void add(String name, Source source) {
    try {
      files.put(name, source.read());
    } catch (AdminException | IOException e) {
      files.put(name + ".missing", e.getMessage() + "\n");
    }
  }

  private Element within(long most) {
    Element.Builder report = Element.builder("node-report");
    long left = most;
    for (Map.Entry<String, String> file : files.entrySet()) {
      String text = redaction.of(file.getValue());
      boolean fits = text.length() <= left;
      report.child(
          fits
              ? file(file.getKey(), text)
              : file(file.getKey() + ".missing", "it exceeds --max-size\n"));
      left -= fits ? text.length() : 0;
    }
    return report.build();
  }
}
