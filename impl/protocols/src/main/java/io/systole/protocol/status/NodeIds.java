package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the id by which the CIB knows a node. The id of its {@code <node_state>} takes precedence,
 * since an administrator can replace the nodes section at any time.
 *
 * @param engine all nodes in the engine's configuration, with their ids in the engine
 * @param members the members of the view
 */
public record NodeIds(
    NodeName self,
    ImmutableSortedMap<NodeName, String> engine,
    ImmutableSortedSet<NodeName> members) {

  String of(Cib cib, NodeName node) {
    return find(cib, node, isMember(node));
  }

  /** The id of a cluster node, ignoring entries from a time when it was a remote node. */
  String ofMember(Cib cib, NodeName node) {
    return find(cib, node, /* member= */ true);
  }

  /** Whether the node runs the engine now, and so is no remote node. */
  boolean isMember(NodeName node) {
    return node.equals(self) || members.contains(node);
  }

  /** Whether the node is a remote or guest node, by its state or by the configuration. */
  public boolean isRemote(Cib cib, NodeName node) {
    return !engine.containsKey(node)
        && (cib.nodeState(node).map(NodeState::new).filter(NodeState::isRemote).isPresent()
            || NodeDefinition.all(cib.configuration()).stream()
                .anyMatch(
                    known -> known.name().equals(node.value()) && known.kind() != NodeKind.MEMBER));
  }

  static boolean isListed(Cib cib, NodeName node) {
    return cib.nodes().stream().anyMatch(known -> isOf(known, node));
  }

  static boolean isOf(Element element, NodeName node) {
    return NodeName.same(element.attribute("uname", ""), node.value());
  }

  static boolean isOfRemote(Element element) {
    return element.attribute("type", "").equals("remote") || new NodeState(element).isRemote();
  }

  private String find(Cib cib, NodeName node, boolean member) {
    Predicate<Element> own =
        element ->
            isOf(element, node) && !element.id().isEmpty() && !(member && isOfRemote(element));
    List<Element> states = cib.status().children();
    Predicate<Element> keeps = holder -> !isOf(holder, node) && keepsId(holder);
    return (member ? states.stream().filter(own).findFirst() : cib.nodeState(node).filter(own))
        .map(Element::id)
        .or(() ->
            cib.nodes().stream()
                .filter(own)
                .map(Element::id)
                .filter(id -> isFree(id, states, keeps))
                .findFirst())
        .or(() ->
            Optional.ofNullable(engine.get(node))
                .filter(id -> isFree(id, states, keeps) && isFree(id, cib.nodes(), keeps)))
        .orElse(node.value());
  }

  private static boolean isFree(String id, List<Element> holders, Predicate<Element> keeps) {
    return holders.stream().filter(holder -> holder.id().equals(id)).noneMatch(keeps);
  }

  /**
   * Whether the id of this {@code <node>} or {@code <node_state>} is reserved for its owner. That
   * is so if the engine knows the owner, or if the owner might run resources. Reusing the id would
   * overwrite the element, and the owner would then never be fenced.
   */
  private boolean keepsId(Element holder) {
    return isOfRemote(holder)
        || engine.keySet().stream().anyMatch(node -> isOf(holder, node))
        || new NodeState(holder).isExpectedUp()
        || NodeStates.isOnline(holder);
  }
}
