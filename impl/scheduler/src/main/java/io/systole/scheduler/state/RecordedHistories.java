package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.resources.RemoteConnections;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The histories that were read from one CIB, node by node. A changed CIB shares most elements with
 * the one before, and what was read from those is taken over. For one thread.
 */
public final class RecordedHistories {

  private static final Element NONE = Element.of("lrm_resources");

  private Map<String, OfNode> before = new LinkedHashMap<>();
  private Map<String, OfNode> present = new LinkedHashMap<>();

  /** Each node has a history of each resource. One name and agent for all are compared faster. */
  private final Map<String, RecordedHistory> firstOfName = new LinkedHashMap<>();

  /**
   * What one node has recorded.
   *
   * @param from its element {@code lrm_resources}
   * @param connections the histories of connections to remote nodes
   */
  record OfNode(
      Element from, ImmutableList<RecordedHistory> all, ImmutableList<Element> connections) {

    @SuppressWarnings("ReferenceEquality") // equality would compute the digest of all histories
    private boolean isFrom(Element resources) {
      return from == resources;
    }
  }

  /** Another CIB is read from now on. What it does not have is forgotten at the next call. */
  void begin() {
    before = present;
    present = new LinkedHashMap<>();
    firstOfName.clear();
  }

  /** What a {@code node_state} has. */
  OfNode of(Element state) {
    Element resources = state.at("lrm", "lrm_resources").orElse(NONE);
    OfNode known = present.getOrDefault(state.id(), before.remove(state.id()));
    OfNode read = known != null && known.isFrom(resources) ? known : read(resources);
    present.put(state.id(), read);
    return read;
  }

  private OfNode read(Element resources) {
    ImmutableList.Builder<RecordedHistory> all =
        ImmutableList.builderWithExpectedSize(resources.children().size());
    ImmutableList.Builder<Element> connections = ImmutableList.builder();
    for (Element history : resources.children()) {
      if (!history.is("lrm_resource")) {
        continue;
      }
      RecordedHistory first = firstOfName.get(history.id());
      RecordedHistory.Agent agent = RecordedHistory.Agent.of(history);
      RecordedHistory read =
          first != null && first.agent().equals(agent)
              ? RecordedHistory.of(history, first.name(), first.agent())
              : RecordedHistory.of(history, history.id(), agent);
      if (first == null) {
        firstOfName.put(read.name(), read);
      }
      all.add(read);
      if (agent.type().equals("remote") && RemoteConnections.isConnection(history)) {
        connections.add(history);
      }
    }
    return new OfNode(resources, all.build(), connections.build());
  }
}
