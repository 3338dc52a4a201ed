package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibEdit;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Stream;

/** The ids by which the CIB knows nodes. */
final class NodeIds {

  private NodeIds() {}

  /** As the CIB has it, else as the engine has it if that id is free, else the name itself. */
  static String of(StepContext step, NodeName node) {
    return of(step.state().daemons().cib(), step.constants(), node);
  }

  static String of(Cib cib, ControllerConstants constants, NodeName node) {
    return Stream.concat(cib.nodes().stream(), cib.nodeState(node).stream())
        .filter(element -> isOf(element, node))
        .map(Element::id)
        .filter(id -> !id.isEmpty())
        .findFirst()
        .or(() ->
            Optional.ofNullable(constants.nodes().get(node))
                .filter(id -> isFree(cib, constants, id)))
        .orElse(node.value());
  }

  /** Whether the nodes section has the node. */
  static boolean isListed(Cib cib, NodeName node) {
    return cib.nodes().stream().anyMatch(known -> isOf(known, node));
  }

  /**
   * The edits that list a member in the nodes section. An entry of a removed node with the same id
   * goes first, so that the member does not inherit its attributes.
   */
  static ImmutableList<CibEdit> listing(Cib cib, ControllerConstants constants, NodeName node) {
    if (cib.nodes().stream().anyMatch(known -> known.attribute("uname", "").equals(node.value()))) {
      return ImmutableList.of();
    }
    String id = of(cib, constants, node);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    if (cib.nodes().stream().anyMatch(known -> known.id().equals(id) && !isOf(known, node))) {
      edits.add(new CibEdit.Delete("nodes", Element.of("node", "id", id)));
    }
    Element entry = Element.of("node", "id", id, "type", "member", "uname", node.value());
    return edits.add(new CibEdit.Modify("nodes", entry, true)).build();
  }

  /**
   * Whether a new node may take an id. Another node keeps it while the engine still knows that
   * node, or while it may run resources: without its state nobody would fence it.
   */
  private static boolean isFree(Cib cib, ControllerConstants constants, String id) {
    return Stream.concat(cib.nodes().stream(), cib.status().children("node_state").stream())
        .filter(holder -> holder.id().equals(id))
        .noneMatch(holder ->
            holder.attribute("type", "").equals("remote")
                || constants.nodes().keySet().stream().anyMatch(node -> isOf(holder, node))
                || new NodeState(holder).isExpectedUp()
                || NodeStates.isOnline(holder));
  }

  private static boolean isOf(Element element, NodeName node) {
    return NodeName.same(element.attribute("uname", ""), node.value());
  }
}
