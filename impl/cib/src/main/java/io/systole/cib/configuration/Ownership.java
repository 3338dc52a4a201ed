package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.OptionScope;
import io.systole.cib.resources.SetKind;
import io.systole.xml.Element;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Separates the values that the cluster and its agents write from those of administrators. */
final class Ownership {

  /** The set of cluster options that all front ends write to. */
  static final String BOOTSTRAP = "cib-bootstrap-options";

  private static final ImmutableSet<String> OF_CLUSTER =
      ImmutableSet.of(
          "cluster-infrastructure",
          "cluster-name",
          "dc-version",
          "have-watchdog",
          "last-lrm-refresh");

  /** Promotion scores, and the attributes of the agents for SAP HANA and of rolling updates. */
  private static final ImmutableList<String> AGENT_PREFIXES =
      ImmutableList.of("#", "master-", "hana_", "lpa_", "systole-");

  private final Set<String> primitives = new TreeSet<>();

  /** Agents name their node attributes after the resources of these configurations. */
  Ownership(Element... configurations) {
    Stream.of(configurations)
        .flatMap(configuration -> configuration.child("resources").stream())
        .flatMap(Element::descendants)
        .filter(element -> element.is("primitive"))
        .forEach(primitive -> primitives.add(primitive.id()));
  }

  /** A set of cluster options or a node without the values of the cluster and its agents. */
  Element ofAdministrator(Element object) {
    return filtered(object, false);
  }

  /** A set of cluster options or a node with those values alone. */
  Element ofCluster(Element object) {
    return filtered(object, true);
  }

  private Element filtered(Element object, boolean ofCluster) {
    if (object.is("cluster_property_set")) {
      return pairs(object, name -> isClusterProperty(object, name), ofCluster);
    }
    if (!object.is("node")) {
      return object;
    }
    return object.withChildren(
        object.children().stream()
            .map(set ->
                pairs(
                    set,
                    name -> set.is(SetKind.PARAMETERS.tag()) && isAgentAttribute(name),
                    ofCluster))
            .filter(set -> !set.children().isEmpty() || (!ofCluster && !set.has("id")))
            .toList());
  }

  private static Element pairs(Element set, Predicate<String> owned, boolean ofCluster) {
    return set.withoutChildren(
        child -> (child.is("nvpair") && owned.test(child.attribute("name", ""))) != ofCluster);
  }

  /** Agents keep cluster-wide values in sets of their own, under names that are no options. */
  private static boolean isClusterProperty(Element set, String name) {
    return OF_CLUSTER.contains(name)
        || hasAgentPrefix(name)
        || (!name.isEmpty()
            && !set.id().equals(BOOTSTRAP)
            && OptionScope.CLUSTER.find(name).isEmpty());
  }

  private boolean isAgentAttribute(String name) {
    return hasAgentPrefix(name)
        || IntStream.range(0, name.length())
            .filter(at -> name.charAt(at) == '-' || name.charAt(at) == '_')
            .anyMatch(at -> primitives.contains(name.substring(0, at)));
  }

  private static boolean hasAgentPrefix(String name) {
    return !name.equals("#site-name") && AGENT_PREFIXES.stream().anyMatch(name::startsWith);
  }
}
