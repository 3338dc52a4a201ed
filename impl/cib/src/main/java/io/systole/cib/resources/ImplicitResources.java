package io.systole.cib.resources;

import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Map;

/** Builds the XML of resources that are derived from other resources and not configured. */
final class ImplicitResources {

  private ImplicitResources() {}

  /**
   * Builds the connection resource of a guest node, with a monitor every 30 seconds.
   *
   * @param startTimeout the timeout of the start; empty for the default of all operations
   */
  static Element connection(
      String name, String startTimeout, Map<String, String> meta, Map<String, String> parameters) {
    Element.Builder operations =
        Element.builder("operations").child(op(name, Task.MONITOR.word(), "30s", "30s"));
    if (!startTimeout.isEmpty()) {
      operations.child(op(name, Task.START.word(), "0s", startTimeout));
    }
    Element.Builder primitive =
        Element.builder("primitive")
            .attribute("id", name)
            .attribute("class", "ocf")
            .attribute("provider", "pacemaker")
            .attribute("type", "remote")
            .child(NvPair.set(SetKind.OPTIONS, name + "-meta_attributes", meta))
            .child(operations.build());
    if (!parameters.isEmpty()) {
      primitive.child(NvPair.set(SetKind.PARAMETERS, name + "-instance_attributes", parameters));
    }
    return primitive.build();
  }

  static Element op(String resource, String task, String interval, String timeout) {
    String id = resource + "-" + task + "-interval-" + interval;
    return Element.builder("op")
        .attribute("id", id)
        .attribute("name", task)
        .attribute("interval", interval)
        .attribute("timeout", timeout)
        .build();
  }
}
