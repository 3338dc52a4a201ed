package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.Obstacle;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes {@code <node_state>}, with Pacemaker's values. A node that was expected to be a
 * member and is not online has to be fenced; one that was expected to be down does not.
 */
final class NodeStates {

  private static final String STATUS = "status";

  private NodeStates() {}

  /** A node that takes orders. */
  static CibEdit member(String id, NodeName node) {
    return state(id, node, "true", "online", "member", "member");
  }

  /**
   * A node whose controller is there and did not join. What runs on it is not known, so it has to
   * be fenced before anything else is started.
   */
  static CibEdit leftBehind(String id, NodeName node) {
    return modify(base(id, node, "true", "online", "nack").build());
  }

  /** A node that can be reached and whose controller is gone for good. */
  static CibEdit withoutController(String id, NodeName node) {
    return modify(base(id, node, "true", "offline", "down").build());
  }

  /** A node that can't be reached; what was expected of it stays, and decides on its fencing. */
  static CibEdit lost(String id, NodeName node) {
    return modify(base(id, node, "false", "offline", "down").build());
  }

  /**
   * Marks a node as an expected member, unless the CIB already has an expected state for it. If the
   * status was lost or never written, the scheduler would otherwise assume that the node left in
   * order.
   */
  static Optional<CibEdit> presumedMember(Cib cib, String id, NodeName node) {
    return cib.nodeState(node).filter(state -> state.has("expected")).isPresent()
        ? Optional.empty()
        : Optional.of(
            modify(
                Element.of("node_state", "id", id, "uname", node.value(), "expected", "member")));
  }

  /** A node that may go. */
  static CibEdit mayGo(String id, NodeName node) {
    return modify(Element.of("node_state", "id", id, "uname", node.value(), "expected", "down"));
  }

  /**
   * Returns the edits for a fenced node: it is down, and its history and attributes are deleted.
   */
  static ImmutableList<CibEdit> fenced(String id, NodeName node) {
    return ImmutableList.of(
        state(id, node, "false", "offline", "down", "down"),
        HistoryEdits.dropAll(id),
        forgetAttributes(id));
  }

  static CibEdit forgetAttributes(String id) {
    return new CibEdit.Delete(STATUS, Element.of("transient_attributes", "id", id));
  }

  /** Whether the CIB has the node as one that is gone in order. */
  static boolean isExpectedDown(Cib cib, NodeName node) {
    return cib.nodeState(node).filter(state -> new NodeState(state).isExpectedDown()).isPresent();
  }

  /** Why a node takes no orders; empty if nothing is wrong. */
  static CibEdit fault(String id, String reason) {
    return modify(Element.of("node_state", "id", id, NodeState.FAULT, reason));
  }

  /** Records in the DC's state why its round has begun no term, unless the CIB has that. */
  static Optional<CibEdit> obstacle(Cib cib, String id, NodeName dc, Optional<Obstacle> obstacle) {
    Element wanted =
        Element.of(
            "node_state",
            "id",
            id,
            NodeState.OBSTACLE,
            obstacle.map(Obstacle::reason).orElse(""),
            NodeState.REMEDY,
            obstacle.map(Obstacle::remedy).orElse(""));
    Element state = cib.nodeState(dc).orElse(Element.of("node_state"));
    boolean known =
        Stream.of(NodeState.OBSTACLE, NodeState.REMEDY)
            .allMatch(name -> state.attribute(name, "").equals(wanted.attribute(name, "")));
    return known ? Optional.empty() : Optional.of(modify(wanted));
  }

  /** Whether the CIB still has the node as a part of the cluster. */
  static boolean isOnline(Element state) {
    NodeState read = new NodeState(state);
    return read.hasController() || read.isMember();
  }

  /** The node that a {@code <node_state>} or {@code <node>} is about. */
  static Optional<NodeName> name(Element element) {
    String name = element.attribute("uname", "");
    return name.isEmpty() ? Optional.empty() : Optional.of(new NodeName(name));
  }

  /** The states of remote and guest nodes, by name. */
  static Map<NodeName, Element> remote(Cib cib) {
    Map<NodeName, Element> states = new LinkedHashMap<>();
    for (Element state : cib.status().children()) {
      NodeState read = new NodeState(state);
      if (read.isRemote()) {
        read.name().ifPresent(node -> states.put(node, state));
      }
    }
    return states;
  }

  private static CibEdit state(
      String id, NodeName node, String reachable, String crmd, String join, String expected) {
    return modify(base(id, node, reachable, crmd, join).attribute("expected", expected).build());
  }

  private static Element.Builder base(
      String id, NodeName node, String reachable, String crmd, String join) {
    return Element.builder("node_state")
        .attribute("id", id)
        .attribute("uname", node.value())
        .attribute("in_ccm", reachable)
        .attribute("crmd", crmd)
        .attribute("join", join);
  }

  private static CibEdit modify(Element state) {
    return new CibEdit.Modify(STATUS, state, true);
  }
}
