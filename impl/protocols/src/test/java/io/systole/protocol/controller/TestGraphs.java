package io.systole.protocol.controller;

import io.systole.xml.Element;
import java.util.List;

/** Transition graphs in a few words. */
public final class TestGraphs {

  private TestGraphs() {}

  /** A graph whose actions run one after another. */
  public static Element graph(Element... actions) {
    Element.Builder graph =
        Element.builder("transition_graph")
            .attribute("cluster-delay", "60s")
            .attribute("fencing-timeout", "60s")
            .attribute("failed-start-offset", "INFINITY")
            .attribute("failed-stop-offset", "INFINITY");
    for (int i = 0; i < actions.length; i++) {
      Element inputs = Element.of("inputs");
      if (i > 0) {
        inputs = inputs.plus(Element.of("trigger").plus(actions[i - 1].withChildren(List.of())));
      }
      graph.child(
          Element.of("synapse", "id", Integer.toString(i))
              .plus(Element.of("action_set").plus(actions[i]))
              .plus(inputs));
    }
    return graph.build();
  }

  /** A graph whose actions wait for nothing. */
  static Element unordered(Element... actions) {
    Element graph = graph(actions);
    return graph.withChildren(
        graph.children().stream()
            .map(one -> one.withoutChildren(part -> part.is("inputs")))
            .toList());
  }

  public static Element operation(
      int id, String resource, String operation, int node, String... meta) {
    return Element.of(
            "rsc_op",
            "id",
            Integer.toString(id),
            "operation",
            operation,
            "operation_key",
            resource + "_" + operation + "_0",
            "on_node",
            "n" + node)
        .plus(Element.of("primitive", "id", resource, "class", "ocf"))
        .plus(Element.of("attributes", meta));
  }

  public static Element event(int id, String operation, int node, String... meta) {
    return Element.of(
            "crm_event",
            "id",
            Integer.toString(id),
            "operation",
            operation,
            "operation_key",
            operation + "-n" + node,
            "on_node",
            "n" + node)
        .plus(Element.of("attributes", meta));
  }
}
