package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;

/** The entries that an executor reports. */
final class TestResults {
  private TestResults() {}

  static Element result(NodeName node, Element operation, TransitionKey key, int rc) {
    Element primitive = operation.child("primitive").orElseThrow();
    Element attributes = operation.child("attributes").orElseGet(() -> Element.of("attributes"));
    String interval = attributes.attribute("CRM_meta_interval", "0");
    String name = operation.attribute("operation", "");
    boolean failed = rc != key.targetRc();
    Element entry =
        Element.of(
            "lrm_rsc_op",
            "id",
            primitive.id() + (interval.equals("0") ? "_last_0" : "_" + name + "_" + interval),
            "operation",
            name,
            "interval",
            interval,
            "transition-key",
            key.toString(),
            "transition-magic",
            "0:" + rc + ";" + key,
            "rc-code",
            Integer.toString(rc),
            "op-status",
            "0",
            "call-id",
            Integer.toString(key.action()),
            "last-rc-change",
            "1000",
            "on_node",
            node.value());
    Element resource =
        Element.of("lrm_resource", "id", primitive.id(), "class", primitive.attribute("class", ""));
    boolean recurringFailure = failed && !interval.equals("0");
    if (!recurringFailure) {
      resource = resource.plus(entry);
    }
    return failed ? resource.plus(entry.with("id", primitive.id() + "_last_failure_0")) : resource;
  }

  static Element pending(NodeName node, ControllerEffect.Execute execute) {
    Element done = result(node, execute.operation(), execute.key(), execute.key().targetRc());
    return done.withChild(
        0, done.children().getFirst().with("id", done.id() + "_pending_0").with("op-status", "-1"));
  }
}
