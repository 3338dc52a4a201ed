package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.status.ProposalQueue.Purpose;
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

  static void changed(StatusStep step, NodeName node, String name, Optional<String> value) {
    Optional<ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>>> known =
        step.state().attributes();
    if (known.isEmpty()) {
      return;
    }
    TreeMap<NodeName, ImmutableSortedMap<String, String>> all = new TreeMap<>(known.get());
    TreeMap<String, String> ofNode = new TreeMap<>(all.getOrDefault(node, ImmutableSortedMap.of()));
    if (value.isPresent()) {
      ofNode.put(name, value.get());
    } else {
      ofNode.remove(name);
    }
    all.put(node, ImmutableSortedMap.copyOf(ofNode));
    step.set(step.state().attributed(Optional.of(ImmutableSortedMap.copyOf(all))));
    step.emit(
        new StatusEffect.Plan(
            new PlannerEvent.AttributeSeen(new PlannerState.Attribute(node, name))));
  }

  /**
   * Proposes what is missing or too much in the CIB, once all earlier changes can be seen there.
   */
  static void keep(StatusStep step) {
    Optional<Office> dc = step.office();
    StatusState status = step.state();
    if (dc.isEmpty()
        || status.attributes().isEmpty()
        || !step.scope().planner().isSettled()
        || !step.view().isCurrent()) {
      return;
    }
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> wanted =
        status.attributes().get();
    for (NodeName node :
        Iterables.concat(dc.get().members(), remoteWithAttributes(status.cib(), wanted.keySet()))) {
      edits.addAll(
          edits(
              step.idOf(node),
              node,
              status.cib().nodeState(node),
              wanted.getOrDefault(node, ImmutableSortedMap.of())));
    }
    step.propose(Purpose.UPKEEP, edits.build());
    WatchdogFencing.record(step, dc.get());
  }

  /** The remote nodes that have attributes or should have some. Most have none. */
  static Set<NodeName> remoteWithAttributes(Cib cib, Set<NodeName> wanted) {
    Set<NodeName> nodes = new TreeSet<>();
    Stream.concat(
            cib.status().children().stream()
                .filter(s -> s.child("transient_attributes").isPresent()),
            wanted.stream().flatMap(node -> cib.nodeState(node).stream()))
        .map(NodeState::new)
        .filter(NodeState::isRemote)
        .forEach(state -> state.name().ifPresent(nodes::add));
    return nodes;
  }

  private static ImmutableList<CibEdit> edits(
      String id,
      NodeName node,
      Optional<Element> state,
      ImmutableSortedMap<String, String> wanted) {
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Set<String> right = new TreeSet<>();
    Set<String> wrong = new TreeSet<>();
    for (Element set : sets(state)) {
      for (Element pair : set.children("nvpair")) {
        String name = UtilizationAttributes.inSet(set.name(), pair.attribute("name", ""));
        if (pair.attribute("value", "").equals(wanted.get(name))) {
          right.add(name);
        } else if (wanted.containsKey(name) && pair.id().equals(pairId(id, name))) {
          wrong.add(name);
        } else {
          // A pair that a command has written has another id, so no merge would replace it.
          edits.add(new CibEdit.Delete("status", Element.of("nvpair", "id", pair.id())));
        }
      }
    }
    Map<String, String> missing =
        Maps.filterKeys(wanted, name -> wrong.contains(name) || !right.contains(name));
    if (!missing.isEmpty()) {
      edits.add(new CibEdit.Modify("status", state(id, node, missing), true));
    }
    return edits.build();
  }

  /** The first set of attributes, and the first of utilization. */
  private static List<Element> sets(Optional<Element> state) {
    return Stream.of("instance_attributes", "utilization")
        .flatMap(set -> state.flatMap(it -> it.at("transient_attributes", set)).stream())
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
          .child(Element.of("nvpair", "id", pairId(id, attribute), "name", name, "value", value));
    });
    Element.Builder all = Element.builder("transient_attributes").attribute("id", id);
    sets.values().forEach(set -> all.child(set.build()));
    return Element.of("node_state", "id", id, "uname", node.value()).plus(all.build());
  }

  static String pairId(String id, String attribute) {
    return "status-" + id + "-" + inId(attribute);
  }

  /** The name with all that may not stand in an id as hexadecimal digits between points. */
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
