package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The ids by which the CIB knows nodes. A node keeps the id of its state, since an administrator
 * can replace the nodes section at any time.
 */
final class NodeIds {

  private NodeIds() {}

  static String of(StatusView view, NodeName node) {
    return find(view.cib(), view.scope().settings(), node, isMember(view, node));
  }

  /** The id of a cluster node. Entries from its time as a remote node do not count. */
  static String ofMember(Cib cib, NodeSettings settings, NodeName node) {
    return find(cib, settings, node, /* member= */ true);
  }

  /** Whether the node runs the engine now, and so is no remote node. */
  static boolean isMember(StatusView status, NodeName node) {
    return node.equals(status.self())
        || status.scope().join().view().filter(view -> view.members().contains(node)).isPresent();
  }

  /** Whether the nodes section has the node. */
  static boolean isListed(Cib cib, NodeName node) {
    return cib.nodes().stream().anyMatch(known -> isOf(known, node));
  }

  /** Whether a {@code <node>} or {@code <node_state>} is about a node. */
  static boolean isOf(Element element, NodeName node) {
    return NodeName.same(element.attribute("uname", ""), node.value());
  }

  /** Whether a {@code <node>} or {@code <node_state>} is about a remote node. */
  static boolean isRemote(Element element) {
    return element.attribute("type", "").equals("remote") || new NodeState(element).isRemote();
  }

  /** As its state has it, else its entry, else the engine; the name itself if those are taken. */
  private static String find(Cib cib, NodeSettings settings, NodeName node, boolean member) {
    Predicate<Element> own =
        element -> isOf(element, node) && !element.id().isEmpty() && !(member && isRemote(element));
    List<Element> states = cib.status().children();
    Predicate<Element> keeps = holder -> !isOf(holder, node) && keepsId(settings, holder);
    return (member ? states.stream().filter(own).findFirst() : cib.nodeState(node).filter(own))
        .map(Element::id)
        .or(() ->
            cib.nodes().stream()
                .filter(own)
                .map(Element::id)
                .filter(id -> isFree(id, states, keeps))
                .findFirst())
        .or(() ->
            Optional.ofNullable(settings.nodes().get(node))
                .filter(id -> isFree(id, states, keeps) && isFree(id, cib.nodes(), keeps)))
        .orElse(node.value());
  }

  private static boolean isFree(String id, List<Element> holders, Predicate<Element> keeps) {
    return holders.stream().filter(holder -> holder.id().equals(id)).noneMatch(keeps);
  }

  /**
   * A node keeps its id while the engine still knows it, or while it may run resources: without its
   * state nobody would fence it.
   */
  private static boolean keepsId(NodeSettings settings, Element holder) {
    return isRemote(holder)
        || settings.nodes().keySet().stream().anyMatch(node -> isOf(holder, node))
        || new NodeState(holder).isExpectedUp()
        || NodeStates.isOnline(holder);
  }
}
