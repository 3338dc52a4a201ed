package io.systole.scheduler.display;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.NodeState;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows each node's operation history, or only its fail counts. */
final class HistorySection {

  private final FilteredClusterState view;
  private final StatusTimes moments;
  private final boolean operations;

  HistorySection(FilteredClusterState view, ImmutableSet<Section> sections, StatusTimes moments) {
    this.view = view;
    this.moments = moments;
    this.operations = sections.contains(Section.OPERATIONS);
  }

  /**
   * The history of a resource on one node.
   *
   * @param resource the resource; null if it is not configured
   * @param failures the fail count on the node; may be infinite
   * @param lastFailure the time of the last failure in seconds since 1970; 0 if unknown
   */
  private record Memory(
      String id,
      @Nullable Resource resource,
      int failures,
      long lastFailure,
      List<HistoryEntry> entries) {}

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list =
        new ListHiddenIfEmpty(out, operations ? "Operations" : "Migration Summary", apart);
    for (Element state : states()) {
      Node node = node(state);
      if (node == null) {
        continue;
      }
      ListHiddenIfEmpty ofNode =
          new ListHiddenIfEmpty(list.entry(), "Node: " + view.name(node), false);
      for (Memory memory : memories(node, state)) {
        if (!operations) {
          ofNode.entry().item(line(memory));
          continue;
        }
        ofNode.entry().begin(line(memory));
        memory.entries().forEach(entry -> out.item(line(entry)));
        out.end();
      }
      ofNode.end();
    }
    return list.end();
  }

  private List<Element> states() {
    return NodeState.all(view.cluster().cib()).stream().map(NodeState::element).toList();
  }

  private @Nullable Node node(Element state) {
    for (Node node : view.cluster().nodes()) {
      if (node.id().equals(state.id())) {
        return node.online() && view.shows(node) ? node : null;
      }
    }
    return null;
  }

  private List<Memory> memories(Node node, Element state) {
    List<Memory> memories = new ArrayList<>();
    for (Element history :
        state.at("lrm", "lrm_resources").map(l -> l.children("lrm_resource")).stream()
            .flatMap(List::stream)
            .toList()) {
      Resource resource = ResourceFilter.find(view.cluster(), history.id());
      if (resource != null && isHidden(resource)) {
        continue;
      }
      int failures = resource == null ? 0 : view.cluster().failCounts().remembered(resource, node);
      long last = resource == null ? 0 : view.cluster().failCounts().last(resource, node);
      List<HistoryEntry> entries = operations ? entries(history) : List.of();
      if (operations ? !entries.isEmpty() : failures > 0) {
        String id = resource == null ? history.id() : ResourceFilter.name(resource);
        memories.add(new Memory(id, resource, failures, last, entries));
      }
    }
    return memories;
  }

  /** Whether the filter hides a resource. A member is shown if it or its group was requested. */
  private boolean isHidden(Resource resource) {
    Resource top = resource.top();
    return top.isGroup()
        ? !view.resources().names(resource) && !view.resources().names(top)
        : view.resources().hides(resource, true);
  }

  /** Returns the entries, oldest first. Probes that found the resource stopped are omitted. */
  private static List<HistoryEntry> entries(Element history) {
    return history.children("lrm_rsc_op").stream()
        .map(HistoryEntry::of)
        .filter(e -> e.task() != Task.NOTIFY && !(e.isProbe() && e.rc() == OcfResult.NOT_RUNNING))
        .sorted(HistoryEntry::compareAge)
        .toList();
  }

  private String line(Memory memory) {
    Resource resource = memory.resource();
    if (resource == null) {
      return memory.id() + ": removed";
    }
    String line = memory.id() + ": migration-threshold=" + resource.migrationThreshold();
    if (memory.failures() > 0) {
      line += " fail-count=" + memory.failures();
    }
    if (memory.lastFailure() > 0) {
      line += " last-failure='" + moments.text(memory.lastFailure()) + "'";
    }
    return line;
  }

  private static String task(HistoryEntry entry) {
    return entry.isProbe() ? "probe" : entry.operation();
  }

  private String line(HistoryEntry entry) {
    StringBuilder line = new StringBuilder();
    line.append('(').append(entry.xml().attribute("call-id", "")).append(") ").append(task(entry));
    boolean timing = view.has(DisplayOption.TIMING);
    if (timing || entry.intervalMillis() > 0) {
      line.append(':');
    }
    if (entry.intervalMillis() > 0) {
      line.append(" interval=\"").append(entry.intervalMillis()).append("ms\"");
    }
    if (timing) {
      if (entry.changed() > 0) {
        line.append(" last-rc-change=\"").append(moments.text(entry.changed())).append('"');
      }
      for (String name : List.of("exec-time", "queue-time")) {
        entry
            .xml()
            .attribute(name)
            .ifPresent(
                value -> line.append(' ').append(name).append("=\"").append(value).append("ms\""));
      }
      line.append(" rc=").append(entry.rc());
      line.append(" (").append(ResultDisplayTexts.ofExit(entry.rc())).append(')');
    }
    return line.toString();
  }

  Optional<Element> xml() {
    Element.Builder list = Element.builder("node_history");
    boolean any = false;
    for (Element state : states()) {
      Node node = node(state);
      if (node == null) {
        continue;
      }
      any = true;
      List<Memory> memories = memories(node, state);
      if (!memories.isEmpty()) {
        Element.Builder xml = Element.builder("node").attribute("name", node.name());
        memories.forEach(memory -> xml.child(xml(memory)));
        list.child(xml.build());
      }
    }
    return any ? Optional.of(list.build()) : Optional.empty();
  }

  private Element xml(Memory memory) {
    Element.Builder xml = Element.builder("resource_history").attribute("id", memory.id());
    Resource resource = memory.resource();
    ResourceXml.flag(xml, "orphan", resource == null);
    ResourceXml.flag(xml, "removed", resource == null);
    if (resource != null) {
      xml.attribute("migration-threshold", resource.migrationThreshold());
    }
    if (memory.failures() > 0) {
      xml.attribute("fail-count", memory.failures());
    }
    if (memory.lastFailure() > 0) {
      xml.attribute("last-failure", moments.text(memory.lastFailure()));
    }
    memory.entries().forEach(entry -> xml.child(xml(entry)));
    return xml.build();
  }

  private Element xml(HistoryEntry entry) {
    Element.Builder xml =
        Element.builder("operation_history")
            .attribute("call", entry.xml().attribute("call-id"))
            .attribute("task", task(entry))
            .attribute("rc", entry.rc())
            .attribute("rc_text", ResultDisplayTexts.ofExit(entry.rc()));
    if (entry.intervalMillis() > 0) {
      xml.attribute("interval", entry.intervalMillis() + "ms");
    }
    if (view.has(DisplayOption.TIMING)) {
      if (entry.changed() > 0) {
        xml.attribute("last-rc-change", moments.text(entry.changed()));
      }
      xml.attribute("exec-time", entry.xml().attribute("exec-time").map(t -> t + "ms"));
      xml.attribute("queue-time", entry.xml().attribute("queue-time").map(t -> t + "ms"));
    }
    return xml.build();
  }
}
