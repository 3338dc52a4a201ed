package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives each member one entry in the nodes section and one state, both with the same id. The
 * scheduler would fence a node with two states, and overlook the resources of a node without an
 * entry.
 */
final class NodeEntryWriter {

  private static final String NODES = "nodes";

  private NodeEntryWriter() {}

  /** Returns the edits that add missing members, and correct each listed node's id and name. */
  static ImmutableList<CibEdit> entries(Cib cib, NodeIds ids, Set<NodeName> members) {
    Map<String, NodeName> owners = owners(cib, ids, members);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Set<String> listed = new TreeSet<>();
    for (Element entry : cib.nodes()) {
      String name = entry.attribute("uname", "");
      Optional<String> id = idOf(entry, owners);
      boolean outdated =
          NodeIds.isOfRemote(entry)
              ? members.stream().anyMatch(member -> NodeIds.isOf(entry, member))
              : id.isEmpty() && owners.containsKey(entry.id());
      if (outdated) {
        // Delete the outdated <node>. Otherwise the id's next owner would inherit its attributes.
        edits.add(new CibEdit.Delete(NODES, entry.withChildren(ImmutableList.of())));
      } else if (!NodeIds.isOfRemote(entry)) {
        listed.add(name);
        id.filter(right -> !right.equals(entry.id()))
            .ifPresent(right -> edits.add(correct(name, "id", right)));
        otherSpelling(
                cib, entry, Stream.concat(ids.engine().keySet().stream(), owners.values().stream()))
            .filter(node -> !members.contains(node))
            .ifPresent(node -> edits.add(correct(name, "uname", node.value())));
      }
    }
    for (NodeName node : members) {
      if (!listed.contains(node.value())) {
        String id = ids.ofMember(cib, node);
        Element entry = Element.of("node", "id", id, "type", "member", "uname", node.value());
        edits.add(new CibEdit.Modify(NODES, entry, true));
      }
    }
    return edits.build();
  }

  static List<CibEdit> withoutOtherStates(Cib cib, NodeName member, String id) {
    return cib.status().children().stream()
        .filter(state -> NodeIds.isOf(state, member))
        .filter(state -> NodeIds.isOfRemote(state) || !state.id().equals(id))
        .<CibEdit>map(
            state -> new CibEdit.Delete("status", Element.of(NodeState.TAG, "id", state.id())))
        .toList();
  }

  /**
   * Decides which node owns each node id in the CIB. Members keep their ids. An absent node keeps
   * the id of its {@code <node_state>}, unless a member has that id. In that case the absent node
   * gets an unused id, but only if the engine's configuration still lists it.
   */
  private static Map<String, NodeName> owners(Cib cib, NodeIds ids, Set<NodeName> members) {
    Map<String, NodeName> owners = new LinkedHashMap<>();
    members.forEach(node -> owners.put(ids.ofMember(cib, node), node));
    for (NodeState state : NodeState.in(cib.status())) {
      if (!NodeIds.isOfRemote(state.element())) {
        state
            .name()
            .filter(node -> NodeIds.isListed(cib, node))
            .ifPresent(node -> owners.putIfAbsent(state.element().id(), node));
      }
    }
    List<Element> stateless =
        cib.nodes().stream().filter(entry -> idOf(entry, owners).isEmpty()).toList();
    ids.engine()
        .forEach((node, id) -> {
          if (stateless.stream()
              .anyMatch(entry -> NodeIds.isOf(entry, node) && owners.containsKey(entry.id()))) {
            boolean taken =
                owners.containsKey(id)
                    || stateless.stream().anyMatch(entry -> entry.id().equals(id));
            owners.put(taken ? node.value() : id, node);
          }
        });
    return owners;
  }

  private static Optional<String> idOf(Element entry, Map<String, NodeName> owners) {
    return owners.entrySet().stream()
        .filter(owner -> NodeIds.isOf(entry, owner.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns the node's real name if the CIB has it only in another case, as NODE1 for node1. */
  private static Optional<NodeName> otherSpelling(Cib cib, Element entry, Stream<NodeName> known) {
    return known
        .filter(node -> NodeIds.isOf(entry, node))
        .findFirst()
        .filter(node ->
            cib.nodes().stream().noneMatch(one -> one.attribute("uname", "").equals(node.value())));
  }

  /** Changes an entry in place, so that a node attribute that is set meanwhile stays. */
  private static CibEdit correct(String name, String attribute, String value) {
    return new CibEdit.At(
        "/cib/configuration/nodes/node[@uname='" + name + "']",
        CibEdit.At.Way.MODIFY,
        Optional.of(Element.of("node", attribute, value)),
        false);
  }
}
