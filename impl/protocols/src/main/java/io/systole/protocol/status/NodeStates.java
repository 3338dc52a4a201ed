package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes {@code <node_state>}, with Pacemaker's values. A node that is not online has to
 * be fenced if it was expected to be a member, but not if it was expected to be down.
 */
final class NodeStates {

  private static final String STATUS = "status";

  private NodeStates() {}

  static CibEdit member(String id, NodeName node) {
    return state(id, node, "true", "online", "member", "member");
  }

  /**
   * Marks a node whose controller is in the view but did not join. Its resources are unknown, so
   * the node has to be fenced before anything else is started.
   */
  static CibEdit leftBehind(String id, NodeName node) {
    return modify(base(id, node, "true", "online", "nack").build());
  }

  /** Marks a node that can be reached and whose controller is gone for good. */
  static CibEdit withoutController(String id, NodeName node) {
    return modify(base(id, node, "true", "offline", "down").build());
  }

  /** Marks a node as unreachable. Its expected state stays, and decides whether it is fenced. */
  static CibEdit lost(String id, NodeName node) {
    return modify(base(id, node, "false", "offline", "down").build());
  }

  /**
   * Sets {@code expected="member"} for a node whose status lacks that XML attribute, as after a
   * loss of the status. The scheduler would otherwise assume that the node has shut down cleanly.
   */
  static Optional<CibEdit> presumedMember(Cib cib, String id, NodeName node) {
    return cib.nodeState(node).filter(state -> state.has("expected")).isPresent()
        ? Optional.empty()
        : Optional.of(
            modify(
                Element.of(NodeState.TAG, "id", id, "uname", node.value(), "expected", "member")));
  }

  /**
   * Whether an unlisted node's state is only what {@link #lost} has created. That happens if an
   * administrator removes the node while the edits of a round are on their way.
   */
  static boolean isRemoved(Cib cib, String id, NodeName node) {
    Element created = base(id, node, "false", "offline", "down").build();
    return !NodeIds.isListed(cib, node)
        && cib.nodeState(node)
            .filter(state -> state.children().isEmpty())
            .filter(state -> state.attributes().equals(created.attributes()))
            .isPresent();
  }

  /** Marks a node as expected to be down, so that it is not fenced when it leaves. */
  static CibEdit mayGo(String id, NodeName node) {
    return modify(Element.of(NodeState.TAG, "id", id, "uname", node.value(), "expected", "down"));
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
    return new CibEdit.Delete(STATUS, Element.of(NodeState.TRANSIENT, "id", id));
  }

  static boolean isExpectedDown(Cib cib, NodeName node) {
    return cib.nodeState(node).filter(state -> new NodeState(state).isExpectedDown()).isPresent();
  }

  /** Records why a node takes no orders. An empty reason clears the fault. */
  static CibEdit fault(String id, String reason) {
    return modify(Element.of(NodeState.TAG, "id", id, NodeState.FAULT, reason));
  }

  /** Records in the DC's {@code <node_state>} why the DC can't begin a term. */
  static Optional<CibEdit> obstacle(
      Cib cib, String id, NodeName dc, Optional<ReasonForNoTerm> obstacle) {
    Element wanted =
        Element.of(
            NodeState.TAG,
            "id",
            id,
            NodeState.OBSTACLE,
            obstacle.map(ReasonForNoTerm::reason).orElse(""),
            NodeState.REMEDY,
            obstacle.map(ReasonForNoTerm::remedy).orElse(""));
    Element state = cib.nodeState(dc).orElse(Element.of(NodeState.TAG));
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

  static Optional<NodeName> name(Element element) {
    String name = element.attribute("uname", "");
    return name.isEmpty() ? Optional.empty() : Optional.of(new NodeName(name));
  }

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
    return Element.builder(NodeState.TAG)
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
