package io.systole.admin.checks;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.checks.CheckResults.Fact;
import io.systole.admin.checks.CheckResults.Finding;
import io.systole.admin.checks.CheckResults.Scope;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** The findings for one node, or for the cluster as a whole. */
final class Findings {
  private final Set<Finding> findings = new LinkedHashSet<>();
  private final Set<Fact> facts = new LinkedHashSet<>();

  void add(Check check, String found, String expected, String remedy) {
    findings.add(
        new Finding(check.id(), check.severity(), found, expected, remedy, Optional.empty()));
  }

  void same(Check check, String name, String value, String remedy) {
    facts.add(new Fact(check.id(), name, value, remedy));
  }

  void compare(List<Scope> nodes) {
    Map<Fact, Map<String, String>> values = new LinkedHashMap<>();
    for (Scope node : nodes) {
      for (Fact fact : node.facts()) {
        values
            .computeIfAbsent(
                new Fact(fact.id(), fact.name(), "", fact.remedy()), _ -> new TreeMap<>())
            .put(node.name(), fact.value());
      }
    }
    values.forEach((fact, byNode) ->
        Arrays.stream(Check.values())
            .filter(
                check -> check.id().equals(fact.id()) && new HashSet<>(byNode.values()).size() > 1)
            .forEach(check ->
                add(
                    check,
                    fact.name() + " differs: " + byNode,
                    "the same on all nodes",
                    fact.remedy())));
  }

  Scope ofCluster() {
    return scope(Optional.empty(), OptionalLong.empty());
  }

  Scope ofNode(String name, long timeMillis) {
    return scope(Optional.of(name), OptionalLong.of(timeMillis));
  }

  private Scope scope(Optional<String> node, OptionalLong timeMillis) {
    return new Scope(node, timeMillis, ImmutableList.copyOf(findings), ImmutableList.copyOf(facts));
  }

  /** The command that sets an option, under the name that the configuration already uses. */
  static String set(ClusterState cluster, ClusterOption option, String value) {
    String name =
        option.facts().olderNames().stream()
            .filter(cluster.options().values().given()::containsKey)
            .findFirst()
            .orElse(option.word());
    return "systole options set " + name + "=" + value;
  }

  static String set(Resource resource, String kind, String name, String value) {
    return lenientFormat(
        "systole resource update %s %s%s=%s",
        resource.configId(), kind.equals("meta") ? "--meta " : "", name, value);
  }

  static List<Resource> primitives(ClusterState cluster) {
    Set<String> seen = new HashSet<>();
    return cluster.resources().stream()
        .filter(resource ->
            resource.isPrimitive() && !resource.orphan() && seen.add(resource.configId()))
        .toList();
  }
}
