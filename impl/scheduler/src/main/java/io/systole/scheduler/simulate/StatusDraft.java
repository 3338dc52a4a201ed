package io.systole.scheduler.simulate;

import io.systole.cib.NodeState;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.options.NvPair;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A CIB whose status section is being edited. Each node's state is parsed only once, so an edit
 * stays cheap even in a large status.
 */
final class StatusDraft {

  private Element cib;
  private final Map<String, NodeDraft> nodes = new LinkedHashMap<>();
  private final List<Element> others = new ArrayList<>();

  StatusDraft(Element cib) {
    this.cib = cib;
    cib.child("status")
        .ifPresent(status -> {
          for (Element child : status.children()) {
            if (child.is(NodeState.TAG)) {
              nodes.put(NodeName.key(child.attribute("uname", child.id())), new NodeDraft(child));
            } else if (!child.is("ledger")) {
              // Drop the ledger: a simulation has no DC that would mark its operations as finished.
              others.add(child);
            }
          }
        });
  }

  /** Adds a node to the configuration, and increments the CIB's attribute {@code epoch}. */
  void addNode(String name) {
    for (int i = 0; i < cib.children().size(); i++) {
      Element section = cib.children().get(i);
      cib =
          cib.withChild(
              i,
              section.withChildren(
                  section.children().stream()
                      .map(part ->
                          part.is("nodes")
                              ? part.plus(Element.of("node", "id", name, "uname", name))
                              : part)
                      .toList()));
    }
    count("epoch");
    cib = cib.with("num_updates", "0");
  }

  private void count(String part) {
    cib =
        cib.with(part, Long.toString(Values.leadingNumber(cib.attribute(part, "")).orElse(0) + 1));
  }

  /** Opens a node's state for editing. Creating and editing it each count as one CIB update. */
  NodeDraft node(String name, String id) {
    count("num_updates");
    if (!nodes.containsKey(NodeName.key(name))) {
      count("num_updates");
    }
    return nodes.computeIfAbsent(
        NodeName.key(name), _ -> new NodeDraft(Element.of(NodeState.TAG, "id", id, "uname", name)));
  }

  @Nullable NodeDraft known(String name) {
    return nodes.get(NodeName.key(name));
  }

  /** Returns the mutable list of status elements that are not node states, such as tickets. */
  List<Element> others() {
    return others;
  }

  Element build() {
    Element.Builder status = Element.builder("status");
    cib.child("status").ifPresent(s -> status.attributes(s.attributes()));
    nodes.values().forEach(node -> status.child(node.build()));
    status.children(others);
    List<Element> sections = new ArrayList<>();
    cib.children().stream().filter(c -> !c.is("status")).forEach(sections::add);
    sections.add(status.build());
    return cib.withChildren(sections);
  }

  static final class NodeDraft {

    private Element state;
    private @Nullable NodeHistories histories;

    NodeDraft(Element state) {
      this.state = state;
    }

    String id() {
      return state.id();
    }

    String name() {
      return state.attribute("uname", state.id());
    }

    void set(String attribute, String value) {
      state = state.with(attribute, value);
    }

    void forget() {
      histories = null;
      state = state.withoutChildren(c -> c.is("lrm") || c.is(NodeState.TRANSIENT));
    }

    void replace(Element child) {
      state = state.withoutChildren(c -> c.is(child.name())).plus(child);
    }

    Optional<String> attribute(String name) {
      return NvPair.named(attributes().children().getFirst(), name)
          .map(pair -> pair.element().attribute("value", "0"));
    }

    void setAttribute(String name, String value) {
      Element attributes = attributes();
      Element set = attributes.children().getFirst();
      Element changed =
          set.withoutChildren(pair -> pair.attribute("name", "").equals(name))
              .plus(NvPair.of(set.id() + "-" + name, name, value));
      replace(attributes.withChild(0, changed));
    }

    private Element attributes() {
      Element attributes =
          state.child(NodeState.TRANSIENT).orElse(Element.of(NodeState.TRANSIENT, "id", id()));
      return attributes.children().isEmpty()
          ? attributes.plus(Element.of("instance_attributes", "id", "status-" + id()))
          : attributes;
    }

    Element state() {
      return state;
    }

    private NodeHistories open() {
      if (histories == null) {
        NodeHistories opened = new NodeHistories();
        state
            .at("lrm", "lrm_resources")
            .ifPresent(resources -> resources.children("lrm_resource").forEach(opened::add));
        histories = opened;
      }
      return histories;
    }

    @Nullable HistoryDraft history(String resource) {
      return open().byResource.get(resource);
    }

    HistoryDraft addHistory(Element empty) {
      return open().add(empty);
    }

    Element build() {
      if (histories == null) {
        return state;
      }
      Element.Builder resources = Element.builder("lrm_resources");
      histories.all.forEach(h -> resources.child(h.build()));
      Element lrm = state.child("lrm").orElse(Element.of("lrm", "id", state.id()));
      List<Element> children = new ArrayList<>();
      state.children().stream().filter(c -> !c.is("lrm")).forEach(children::add);
      children.add(lrm.withChildren(List.of(resources.build())));
      return state.withChildren(children);
    }
  }

  /** One node's resource histories. If two have the same id, the last one gets the new entries. */
  private static final class NodeHistories {

    private final List<HistoryDraft> all = new ArrayList<>();
    private final Map<String, HistoryDraft> byResource = new LinkedHashMap<>();

    HistoryDraft add(Element history) {
      HistoryDraft draft = new HistoryDraft(history);
      all.add(draft);
      byResource.put(history.id(), draft);
      return draft;
    }
  }

  static final class HistoryDraft {

    private Element history;
    private final Map<String, Element> entries = new LinkedHashMap<>();
    private int lastCall;

    HistoryDraft(Element history) {
      this.history = history;
      for (Element entry : history.children("lrm_rsc_op")) {
        keep(entry);
      }
    }

    String resource() {
      return history.id();
    }

    void takeAgent(Element primitive) {
      for (String part : List.of("class", "provider", "type")) {
        history =
            primitive.has(part)
                ? history.with(part, primitive.attribute(part, ""))
                : history.without(part);
      }
    }

    void numberAfter(int call) {
      lastCall = Math.max(lastCall, call);
    }

    int nextCall() {
      return lastCall + 1;
    }

    /**
     * Adds a result, and removes the entry that marked its operation as pending. Pacemaker gives
     * both entries the same id, but Systole's pending entry has an id of its own.
     */
    void put(Element entry) {
      if (new OperationRecord(entry).intervalMillis() == 0) {
        entries.keySet().removeIf(id -> id.startsWith(resource() + "_pending_"));
      }
      keep(entry);
    }

    private void keep(Element entry) {
      entries.put(entry.id(), entry);
      numberAfter((int) Values.leadingNumber(entry.attribute("call-id", "0")).orElse(0));
    }

    Element build() {
      return history.withChildren(entries.values());
    }
  }
}
