package io.systole.testing;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Draws a cluster whose histories are arbitrary: instances may be missing, failed, or active twice.
 */
final class TroubledCib {
  private static final ImmutableList<String> NODES = ImmutableList.of("node-a", "node-b", "node-c");

  private final Random random;

  /** Whether each primitive is promotable. */
  private final Map<String, Boolean> primitives = new TreeMap<>();

  private TroubledCib(long seed) {
    random = new Random(seed * 7919);
  }

  static Element drawn(long seed) {
    return new TroubledCib(seed).cib();
  }

  private Element cib() {
    List<Element> services =
        IntStream.range(0, 4).mapToObj(number -> service("svc" + number)).toList();
    Element constraints =
        Element.of("constraints")
            .plus(
                Element.of(
                    "rsc_order", "id", "order1", "first", "svc0", "then", pick("svc1", "svc2")))
            .plus(
                Element.of(
                    "rsc_colocation",
                    "id",
                    "together1",
                    "rsc",
                    "svc3",
                    "with-rsc",
                    pick("svc0", "svc1"),
                    "score",
                    pick("INFINITY", "50")))
            .plus(
                Element.of(
                    "rsc_location",
                    "id",
                    "place1",
                    "rsc",
                    pick("svc1", "svc2"),
                    "node",
                    "node-b",
                    "score",
                    pick("-INFINITY", "70")));
    return Element.of(
            "cib",
            "validate-with",
            "pacemaker-3.9",
            "admin_epoch",
            "0",
            "epoch",
            "1",
            "num_updates",
            "1",
            "have-quorum",
            "1",
            "dc-uuid",
            "node-a")
        .plus(
            Element.of("configuration")
                .plus(
                    Element.of("crm_config")
                        .plus(set("cluster_property_set", "options", "stonith-enabled", "false")))
                .plus(
                    Element.of("nodes")
                        .withChildren(
                            NODES.stream()
                                .map(name -> Element.of("node", "id", name, "uname", name))
                                .toList()))
                .plus(Element.of("resources").withChildren(services))
                .plus(constraints))
        .plus(Element.of("status").withChildren(NODES.stream().map(this::state).toList()));
  }

  private Element service(String id) {
    return switch (random.nextInt(5)) {
      case 0 -> primitive(id, false);
      case 1 -> group(id);
      case 2 -> Element.of("clone", "id", id).plus(group(id + "g"));
      case 3 ->
          Element.of("clone", "id", id)
              .plus(set("meta_attributes", id, "clone-max", pick("1", "2", "3")))
              .plus(primitive(id + "p", false));
      default ->
          Element.of("clone", "id", id)
              .plus(set("meta_attributes", id, "promotable", "true"))
              .plus(primitive(id + "p", true));
    };
  }

  private Element group(String id) {
    return Element.of("group", "id", id)
        .plus(primitive(id + "x", false))
        .plus(primitive(id + "y", false));
  }

  private Element primitive(String id, boolean promotable) {
    primitives.put(id, promotable);
    String[] option =
        pick(
                "target-role Stopped",
                "is-managed false",
                "multiple-active block",
                "priority 1",
                "priority 2")
            .split(" ", 2);
    return withAgent("primitive", id).plus(set("meta_attributes", id, option[0], option[1]));
  }

  private Element state(String node) {
    return Element.of(
            "node_state",
            "id",
            node,
            "uname",
            node,
            "in_ccm",
            "true",
            "crmd",
            "online",
            "join",
            "member",
            "expected",
            "member")
        .plus(
            Element.of("lrm", "id", node)
                .plus(
                    Element.of("lrm_resources")
                        .withChildren(
                            primitives.entrySet().stream()
                                .map(one -> history(one.getKey(), one.getValue()))
                                .toList())));
  }

  private Element history(String id, boolean promotable) {
    String operation = pick("stop", "start", promotable ? "promote" : "stop");
    String code = random.nextInt(12) == 0 ? "1" : "0";
    String key = "1:1:0:00000000-0000-0000-0000-000000000000";
    return withAgent("lrm_resource", id)
        .plus(
            Element.builder("lrm_rsc_op")
                .attributes(
                    "id",
                    id + "_last_0",
                    "operation",
                    operation,
                    "operation_key",
                    id + "_" + operation + "_0")
                .attributes("call-id", "1", "rc-code", code, "op-status", "0", "interval", "0")
                .attributes("transition-key", key, "transition-magic", "0:" + code + ";" + key)
                .attribute("op-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8")
                .build());
  }

  private static Element withAgent(String tag, String id) {
    return Element.of(tag, "id", id, "class", "ocf", "provider", "test", "type", "Dummy");
  }

  private static Element set(String tag, String owner, String name, String value) {
    return Element.of(tag, "id", owner + "-set")
        .plus(Element.of("nvpair", "id", owner + "-pair", "name", name, "value", value));
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
