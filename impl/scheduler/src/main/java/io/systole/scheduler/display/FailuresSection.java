package io.systole.scheduler.display;

import io.systole.cib.history.OperationRecord;
import io.systole.scheduler.state.ClusterState.FailedOperation;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** The operations that failed and that nobody has cleaned up. */
final class FailuresSection {

  private final FilteredClusterState view;
  private final StatusTimes moments;

  FailuresSection(FilteredClusterState view, StatusTimes moments) {
    this.view = view;
    this.moments = moments;
  }

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Failed Resource Actions", apart);
    for (FailedOperation failure : shown()) {
      list.entry().item(view.has(DisplayOption.FULL) ? technical(failure) : plain(failure));
    }
    return list.end();
  }

  private List<FailedOperation> shown() {
    return view.cluster().failedOperations().stream()
        .filter(f -> view.shows(f.node()) && !isHarmless(f))
        .filter(f -> view.resources().names().has(resource(f.entry())))
        .toList();
  }

  /** Whether a probe failed with an error like "not installed", but another node is usable. */
  private boolean isHarmless(FailedOperation failure) {
    return failure.entry().foundUnusable()
        && view.cluster().nodes().stream()
            .filter(Node::online)
            .anyMatch(node -> StatusDisplayData.whyUnusable(failure.resource(), node).isEmpty());
  }

  private static String resource(HistoryEntry entry) {
    String end = "_" + entry.operation() + "_" + entry.intervalMillis();
    return entry.key().endsWith(end)
        ? entry.key().substring(0, entry.key().length() - end.length())
        : entry.key();
  }

  private String plain(FailedOperation failure) {
    HistoryEntry entry = failure.entry();
    String reason = entry.xml().attribute("exit-reason", "");
    StringBuilder line = new StringBuilder(resource(entry)).append(' ');
    if (entry.intervalMillis() > 0) {
      line.append(ResultDisplayTexts.ofDuration(entry.intervalMillis())).append("-interval ");
    }
    line.append(entry.isProbe() ? "probe" : entry.operation());
    line.append(" on ").append(failure.node().name());
    if (entry.status() == OperationRecord.DONE) {
      line.append(" returned '").append(ResultDisplayTexts.ofExit(entry.rc())).append('\'');
      line.append(reason.isEmpty() ? "" : " (" + reason + ")");
    } else {
      line.append(" could not be executed (").append(ResultDisplayTexts.ofStatus(entry.status()));
      line.append(reason.isEmpty() ? "" : ": " + reason).append(')');
    }
    if (entry.changed() >= 0) {
      line.append(" at ").append(moments.text(entry.changed()));
    }
    long took =
        io.systole.cib.values.Values.leadingNumber(entry.xml().attribute("exec-time", ""))
            .orElse(0);
    return took > 0 ? line + " after " + ResultDisplayTexts.ofDuration(took) : line.toString();
  }

  private String technical(FailedOperation failure) {
    HistoryEntry entry = failure.entry();
    Element xml = entry.xml();
    StringBuilder line = new StringBuilder(entry.key());
    line.append(" on ").append(failure.node().name());
    line.append(" '")
        .append(ResultDisplayTexts.ofExit(entry.rc()))
        .append("' (")
        .append(entry.rc());
    line.append("): call=").append(xml.attribute("call-id", "unknown"));
    line.append(", status='").append(ResultDisplayTexts.ofStatus(entry.status())).append('\'');
    String reason = xml.attribute("exit-reason", "");
    if (!reason.isEmpty()) {
      line.append(", exitreason='").append(reason).append('\'');
    }
    if (entry.changed() >= 0) {
      line.append(", last-rc-change='").append(moments.text(entry.changed())).append('\'');
    }
    xml.attribute("queue-time").ifPresent(t -> line.append(", queued=").append(t).append("ms"));
    xml.attribute("exec-time").ifPresent(t -> line.append(", exec=").append(t).append("ms"));
    return line.toString();
  }

  Optional<Element> xml() {
    List<FailedOperation> shown = shown();
    return shown.isEmpty()
        ? Optional.empty()
        : Optional.of(Element.of("failures").withChildren(shown.stream().map(this::xml).toList()));
  }

  private Element xml(FailedOperation failure) {
    HistoryEntry entry = failure.entry();
    Element from = entry.xml();
    Element.Builder xml =
        Element.builder("failure")
            .attribute(from.has("operation_key") ? "op_key" : "id", entry.key())
            .attribute("node", failure.node().name())
            .attribute("exitstatus", ResultDisplayTexts.ofExit(entry.rc()))
            .attribute("exitreason", from.attribute("exit-reason", "none"))
            .attribute("exitcode", entry.rc())
            .attribute("call", from.attribute("call-id"))
            .attribute("status", ResultDisplayTexts.ofStatus(entry.status()));
    if (entry.changed() > 0) {
      xml.attribute("last-rc-change", moments.withZone(entry.changed()))
          .attribute("queued", from.attribute("queue-time"))
          .attribute("exec", from.attribute("exec-time"))
          .attribute("interval", entry.intervalMillis())
          .attribute("task", entry.operation());
    }
    return xml.build();
  }
}
