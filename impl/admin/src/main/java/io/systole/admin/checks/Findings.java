package io.systole.admin.checks;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The findings for one node, or for the cluster as a whole. */
final class Findings {
  private final Set<Element> parts = new LinkedHashSet<>();

  /** Notes a finding; {@code remedy} is a command or an edit. */
  void add(Check check, String found, String expected, String remedy) {
    parts.add(
        Element.builder("finding")
            .attributes("id", check.id(), "severity", check.severity())
            .attributes("found", found, "expected", expected, "remedy", remedy)
            .build());
  }

  /** Notes a value that has to be the same on all nodes. */
  void same(Check check, String name, String value, String remedy) {
    parts.add(Element.of("fact", "id", check.id(), "name", name, "value", value, "remedy", remedy));
  }

  /** Notes a finding for each value that is not the same. */
  void compare(List<Element> nodes) {
    Map<Element, Map<String, String>> values = new LinkedHashMap<>();
    for (Element node : nodes) {
      node.children("fact")
          .forEach(fact ->
              values
                  .computeIfAbsent(fact.without("value"), _ -> new TreeMap<>())
                  .put(node.attribute("name", ""), fact.attribute("value", "")));
    }
    values.forEach((fact, byNode) ->
        Arrays.stream(Check.values())
            .filter(
                check -> check.id().equals(fact.id()) && new HashSet<>(byNode.values()).size() > 1)
            .forEach(check ->
                add(
                    check,
                    fact.attribute("name", "") + " differs: " + byNode,
                    "the same on all nodes",
                    fact.attribute("remedy", ""))));
  }

  Element in(Element scope) {
    return scope.withChildren(parts);
  }

  /** The command that sets an option, under the name that the configuration has for it. */
  static String set(ClusterState cluster, ClusterOption option, String value) {
    String name =
        option.facts().olderNames().stream()
            .filter(cluster.options().values().given()::containsKey)
            .findFirst()
            .orElse(option.word());
    return "crm_attribute --name " + name + " --update " + value;
  }

  static String set(Resource resource, String kind, String name, String value) {
    return lenientFormat(
        "crm_resource --resource %s %s %s --parameter-value %s",
        resource.configId(),
        kind.equals("meta") ? "--meta --set-parameter" : "--set-parameter",
        name,
        value);
  }

  /** One of each configured primitive. */
  static List<Resource> primitives(ClusterState cluster) {
    Set<String> seen = new HashSet<>();
    return cluster.resources().stream()
        .filter(resource ->
            resource.isPrimitive() && !resource.orphan() && seen.add(resource.configId()))
        .toList();
  }
}
