package io.systole.process;

import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** CIBs with a status, for pages that a small running cluster cannot show. */
final class SavedClusters {
  static final String MARKUP = "<script>alert(1)</script>";

  /** The digest of an operation without parameters. */
  private static final String NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  private SavedClusters() {}

  /** Each service runs on one node. */
  static Element running(int nodes, int services) {
    Element.Builder listed = Element.builder("nodes");
    Element.Builder status = Element.builder("status");
    for (int node = 1; node <= nodes; node++) {
      Element.Builder histories = Element.builder("lrm_resources");
      for (int service = 1; service <= services; service++) {
        histories.child(
            history(
                "app-" + service,
                service % nodes == node - 1 ? "start" : "monitor",
                service % nodes == node - 1 ? 0 : 7,
                ""));
      }
      listed.child(node(node, String.format(Locale.ROOT, "node%02d", node)));
      status.child(state(node, String.format(Locale.ROOT, "node%02d", node), histories.build()));
    }
    List<Element> resources =
        IntStream.rangeClosed(1, services)
            .mapToObj(number -> primitive("primitive", "app-" + number))
            .toList();
    return cib(listed.build(), resources, status.build());
  }

  /** A start has failed on each node. One name and the agent's output are markup. */
  static Element failing() {
    Element failed =
        Element.of("lrm_resources")
            .plus(history("db", "start", 1, "disk quota exceeded " + MARKUP));
    Element.Builder listed = Element.builder("nodes");
    Element.Builder status = Element.builder("status");
    List<String> names = List.of("alpha", MARKUP);
    for (int node = 1; node <= names.size(); node++) {
      listed.child(node(node, names.get(node - 1)));
      status.child(
          state(
                  node,
                  names.get(node - 1),
                  failed.plus(
                      history("cache", node == 1 ? "monitor" : "start", node == 1 ? 7 : 0, "")))
              .plus(
                  Element.of("transient_attributes", "id", "" + node)
                      .plus(
                          pairs(
                              "instance_attributes",
                              "status-" + node,
                              "fail-count-db#start_0",
                              "INFINITY"))));
    }
    Element cache =
        primitive("primitive", "cache").plus(pairs("utilization", "cache-load", "cpu", "3"));
    return cib(
        listed.build(),
        List.of(
            primitive("primitive", "db")
                .plus(pairs("instance_attributes", "db-own", "state", MARKUP)),
            cache),
        status.build());
  }

  private static Element cib(Element nodes, List<Element> resources, Element status) {
    return Element.of(
            "cib",
            "admin_epoch",
            "0",
            "epoch",
            "7",
            "num_updates",
            "0",
            "validate-with",
            "pacemaker-3.9",
            "have-quorum",
            "1",
            "dc-uuid",
            "1")
        .plus(
            Element.of("configuration")
                .plus(
                    Element.of("crm_config")
                        .plus(pairs("cluster_property_set", "options", "stonith-enabled", "false")))
                .plus(nodes)
                .plus(Element.of("resources").withChildren(resources))
                .plus(Element.of("constraints"))
                .plus(
                    Element.of("rsc_defaults")
                        .plus(pairs("meta_attributes", "defaults", "resource-stickiness", "100"))))
        .plus(status);
  }

  static Element pairs(String tag, String id, String name, String value) {
    return Element.of(tag, "id", id)
        .plus(Element.of("nvpair", "id", id + "-1", "name", name, "value", value));
  }

  static Element primitive(String tag, String id) {
    return Element.of(tag, "id", id, "class", "ocf", "provider", "systole", "type", "Dummy");
  }

  private static Element node(int id, String name) {
    return Element.of("node", "id", "" + id, "uname", name)
        .plus(pairs("utilization", "load-" + id, "cpu", "8"));
  }

  private static Element state(int id, String name, Element histories) {
    return Element.of(
            "node_state",
            "id",
            "" + id,
            "uname",
            name,
            "in_ccm",
            "true",
            "crmd",
            "online",
            "join",
            "member",
            "expected",
            "member")
        .plus(Element.of("lrm", "id", "" + id).plus(histories));
  }

  private static Element history(String id, String task, int code, String reason) {
    String key = "1:1:" + (task.equals("start") ? 0 : 7) + ":00000000-0000-0000-0000-000000000000";
    return primitive("lrm_resource", id)
        .plus(
            Element.builder("lrm_rsc_op")
                .attributes(
                    "id",
                    id + "_last_0",
                    "operation",
                    task,
                    "operation_key",
                    id + "_" + task + "_0")
                .attributes("transition-key", key, "transition-magic", "0:" + code + ";" + key)
                .attributes(
                    "call-id", "1", "op-status", "0", "interval", "0", "exit-reason", reason)
                .attribute("op-digest", NO_PARAMETERS)
                .attribute("rc-code", code)
                .attribute("last-rc-change", Instant.now().getEpochSecond() - 600)
                .build());
  }
}
