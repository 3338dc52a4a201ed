package io.systole.refinement.status;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.operations.Order;
import io.systole.protocol.status.OrderReader;
import io.systole.protocol.transition.ActionStatus;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An action of a plan, as {@code StatusScope.tla} has it. The node 0 is none. */
public record SpecAction(
    int id,
    String kind,
    String op,
    String resource,
    int node,
    int router,
    Map<String, String> marks,
    Map<String, String> meta,
    List<Map<String, String>> released,
    ActionStatus status) {

  private static final String META = "CRM_meta_";
  private static final ImmutableSet<String> FIXED =
      ImmutableSet.of("id", "operation", "operation_key", "on_node", "router_node");

  /** The attributes and meta-attributes of an operation. */
  public record Contents(Map<String, String> marks, Map<String, String> meta) {

    static Contents of(Element operation) {
      Map<String, String> meta = new TreeMap<>();
      operation
          .child("attributes")
          .orElseThrow()
          .attributes()
          .forEach((name, value) -> meta.put(name.substring(META.length()), value));
      return new Contents(
          Maps.filterKeys(operation.attributes(), name -> !FIXED.contains(name)), meta);
    }
  }

  Element element() {
    Element.Builder action =
        Element.builder(kind)
            .attribute("id", id)
            .attributes("operation", op, "operation_key", resource + "_" + op + "_0")
            .attribute("on_node", name(node).map(NodeName::value))
            .attribute("router_node", name(router).map(NodeName::value))
            .attributes(marks);
    if (!resource.isEmpty()) {
      action.child(CibWriter.withAgent("primitive", resource).build());
    }
    released.forEach(entry ->
        action.child(
            Element.builder(entry.containsKey("task") ? "duty" : LedgerXmlNames.ENTRY)
                .attributes(entry)
                .build()));
    Element.Builder attributes = Element.builder("attributes");
    meta.forEach((name, value) -> attributes.attribute(META + name, value));
    return action.child(attributes.build()).build();
  }

  Order order(Epoch epoch) {
    TransitionKey key = SpecCib.key(id, 0);
    return OrderReader.order(
        epoch,
        name(router).or(() -> name(node)).orElseThrow(),
        key,
        element().with("transition-key", key.toString()));
  }

  private static Optional<NodeName> name(int node) {
    return node == 0 ? Optional.empty() : Optional.of(SpecCib.NAMES.nodes().get(node - 1));
  }
}
