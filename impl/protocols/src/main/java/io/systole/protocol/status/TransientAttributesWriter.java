package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.NvPair;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Keeps the CIB's {@code <transient_attributes>} equal to the values of the attribute managers. */
final class TransientAttributesWriter {

  private TransientAttributesWriter() {}

  static ImmutableList<CibEdit> corrections(
      StatusState status, NodeIds ids, Set<NodeName> members) {
    Cib cib = status.cib();
    Set<NodeName> remote = remoteWithAttributes(cib, status.attributes().orElseThrow().keySet());
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    for (NodeName node : Iterables.concat(members, remote)) {
      boolean isRemote = remote.contains(node) && !ids.isMember(node);
      edits.addAll(
          edits(ids.of(cib, node), node, isRemote, cib.nodeState(node), status.attributesOf(node)));
    }
    return edits.build();
  }

  static Set<NodeName> remoteWithAttributes(Cib cib, Set<NodeName> wanted) {
    Set<NodeName> nodes = new TreeSet<>();
    Stream.concat(
            cib.status().children().stream().filter(s -> s.child(NodeState.TRANSIENT).isPresent()),
            wanted.stream().flatMap(node -> cib.nodeState(node).stream()))
        .map(NodeState::new)
        .filter(NodeState::isRemote)
        .forEach(state -> state.name().ifPresent(nodes::add));
    return nodes;
  }

  private static ImmutableList<CibEdit> edits(
      String id,
      NodeName node,
      boolean isRemote,
      Optional<Element> state,
      ImmutableSortedMap<String, String> wanted) {
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Set<String> right = new TreeSet<>();
    Set<String> wrong = new TreeSet<>();
    for (Element set : sets(state)) {
      for (NvPair pair : NvPair.in(set)) {
        String name = UtilizationAttributes.inSet(set.name(), pair.name());
        if (pair.value().equals(wanted.get(name))) {
          right.add(name);
        } else if (wanted.containsKey(name) && pair.element().id().equals(pairId(id, name))) {
          wrong.add(name);
        } else {
          // Delete an <nvpair> that is unwanted, or that a command has written under another id. An
          // update would not replace the latter.
          edits.add(
              new CibEdit.Delete("status", Element.of(NvPair.TAG, "id", pair.element().id())));
        }
      }
    }
    Map<String, String> missing =
        Maps.filterKeys(wanted, name -> wrong.contains(name) || !right.contains(name));
    if (!missing.isEmpty()) {
      // The edit creates the state again if the node is removed meanwhile, so it keeps the kind.
      Element values = state(id, node, missing);
      edits.add(
          new CibEdit.Modify(
              "status", isRemote ? values.with("remote_node", "true") : values, true));
    }
    return edits.build();
  }

  private static List<Element> sets(Optional<Element> state) {
    return Stream.of("instance_attributes", "utilization")
        .flatMap(set -> state.flatMap(it -> it.at(NodeState.TRANSIENT, set)).stream())
        .toList();
  }

  private static Element state(String id, NodeName node, Map<String, String> values) {
    Map<String, Element.Builder> sets = new TreeMap<>();
    values.forEach((attribute, value) -> {
      String setId = UtilizationAttributes.setId(id, attribute);
      String name = UtilizationAttributes.nameInSet(attribute);
      sets.computeIfAbsent(
              UtilizationAttributes.set(attribute),
              set -> Element.builder(set).attribute("id", setId))
          .child(NvPair.of(pairId(id, attribute), name, value));
    });
    Element.Builder all = Element.builder(NodeState.TRANSIENT).attribute("id", id);
    sets.values().forEach(set -> all.child(set.build()));
    return Element.of(NodeState.TAG, "id", id, "uname", node.value()).plus(all.build());
  }

  static String pairId(String id, String attribute) {
    return "status-" + id + "-" + inId(attribute);
  }

  /** Escapes a name for use in an id: a special character becomes its hex code between dots. */
  private static String inId(String name) {
    StringBuilder id = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean plain =
          (c >= 'a' && c <= 'z')
              || (c >= 'A' && c <= 'Z')
              || (c >= '0' && c <= '9')
              || c == '-'
              || c == '_';
      if (plain) {
        id.append(c);
      } else {
        id.append('.').append(Integer.toHexString(c)).append('.');
      }
    }
    return id.toString();
  }
}
