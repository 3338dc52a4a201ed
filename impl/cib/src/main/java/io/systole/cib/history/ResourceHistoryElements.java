package io.systole.cib.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds and edits the {@code <lrm_resource>} elements of a CIB. */
public final class ResourceHistoryElements {
  private static final String HISTORY = "lrm_resource";

  /** An entry with its history and node. {@code performer} is that node, or a remote one's host. */
  record Entry(NodeName node, NodeName performer, Element history, OperationRecord entry) {}

  private ResourceHistoryElements() {}

  /** Applies {@code change} to the resource history for {@code call}, creating it if needed. */
  public static Element edit(Element cib, LedgerEntry.Call call, UnaryOperator<Element> change) {
    UnaryOperator<Element> ofAll =
        all -> {
          int place = all.indexOf(HISTORY, call.resource());
          return place < 0
              ? all.plus(change.apply(empty(call)))
              : all.withChild(place, change.apply(all.children().get(place)));
        };
    UnaryOperator<Element> ofState =
        state ->
            isOf(state, call.node())
                ? changed(state, "lrm", lrm -> changed(lrm, "lrm_resources", ofAll))
                : state;
    return changed(
        cib,
        "status",
        status -> status.withChildren(status.children().stream().map(ofState).toList()));
  }

  static Element of(Element cib, LedgerEntry.Call call) {
    return find(cib, call.resource(), call.node()).orElseGet(() -> empty(call));
  }

  /** The history of a resource on a node. If there is none, returns an element with only an id. */
  public static Element of(Element cib, String resource, NodeName node) {
    return find(cib, resource, node).orElseGet(() -> Element.of(HISTORY, "id", resource));
  }

  private static Optional<Element> find(Element cib, String resource, NodeName node) {
    return states(cib).stream()
        .filter(state -> isOf(state, node))
        .flatMap(state -> state.at("lrm", "lrm_resources").stream())
        .filter(all -> all.indexOf(HISTORY, resource) >= 0)
        .map(all -> all.children().get(all.indexOf(HISTORY, resource)))
        .findFirst();
  }

  static List<Entry> pending(Element cib) {
    List<Entry> found = new ArrayList<>();
    for (Element state : states(cib)) {
      String node = state.attribute("uname", "");
      String performer =
          state
              .attribute(NodeState.HOST)
              .filter(host -> new NodeState(state).isRemote() && NodeName.isValid(host))
              .orElse(node);
      for (Element history : histories(state)) {
        for (Element child : history.children()) {
          OperationRecord entry = new OperationRecord(child);
          if (entry.isPending() && NodeName.isValid(node)) {
            found.add(new Entry(new NodeName(node), new NodeName(performer), history, entry));
          }
        }
      }
    }
    return found;
  }

  /** Returns {@code parent} with the child {@code name} changed. A missing child is added. */
  public static Element changed(Element parent, String name, UnaryOperator<Element> change) {
    int place = Iterables.indexOf(parent.children(), child -> child.is(name));
    return place < 0
        ? parent.plus(change.apply(Element.of(name)))
        : parent.withChild(place, change.apply(parent.children().get(place)));
  }

  private static List<Element> states(Element cib) {
    return cib.child("status")
        .map(status -> status.children(NodeState.TAG))
        .orElse(ImmutableList.of());
  }

  private static List<Element> histories(Element state) {
    return state.at("lrm", "lrm_resources").map(Element::children).orElse(ImmutableList.of());
  }

  private static boolean isOf(Element state, NodeName node) {
    return state.is(NodeState.TAG) && NodeName.same(state.attribute("uname", ""), node.value());
  }

  /** The agent that an {@code <lrm_resource>} or a {@code <primitive>} names. */
  public static AgentName agentOf(Element resource) {
    return new AgentName(
        resource.attribute("class", ""),
        resource.attribute("provider", ""),
        resource.attribute("type", ""));
  }

  /** Whether an ordered operation has ended as expected; empty if it has no result yet. */
  public static Optional<Boolean> successOf(TransitionKey order, Element history) {
    // A notification counts as successful even if the agent fails or does not support it.
    if (history.attribute(LedgerSection.LAST_NOTIFICATION, "").equals(order.toString())) {
      return Optional.of(true);
    }
    return OperationRecord.in(history).stream()
        .filter(entry -> entry.isOf(order) && !entry.isPending())
        .map(OperationRecord::isAsExpected)
        .findFirst();
  }

  /** An {@code <lrm_resource>} without entries, for the resource of an operation. */
  public static Element empty(LedgerEntry.Call call) {
    return Element.builder(HISTORY)
        .attribute("id", call.resource())
        .attribute("class", call.agent().standard())
        .attribute("provider", Optional.of(call.agent().provider()).filter(name -> !name.isEmpty()))
        .attribute("type", call.agent().type())
        .build();
  }
}
