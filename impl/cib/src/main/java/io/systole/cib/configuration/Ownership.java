package io.systole.cib.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.cib.options.OptionScope;
import io.systole.cib.resources.SetKind;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Separates the values that the cluster and its agents write from those of administrators. The CIB
 * does not record who wrote a value, so its name and its use decide.
 */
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

  /** The attributes of the agents for SAP HANA and RabbitMQ, and of Systole itself. */
  private static final ImmutableList<String> AGENT_PREFIXES =
      ImmutableList.of("hana_", "lpa_", "rmq-node-attr-", "systole-");

  /** The states of replication that the agents for PostgreSQL, MySQL and Redis keep. */
  private static final ImmutableList<String> AGENT_SUFFIXES =
      ImmutableList.of(
          "-data-status", "-receiver-status", "-xlog-loc", "-master-baseline", "REPL_INFO");

  private static final ImmutableList<String> USES =
      ImmutableList.of("attribute", "score-attribute", "node-attribute", "target-attribute");
  private static final String SCORE = "master-";

  /** The writer of a value. */
  enum Owner {
    ADMINISTRATOR,
    /**
     * An administrator: a rule tests the value. Its name is like an agent's, so older exports lack
     * it.
     */
    RULE,
    /** The name is like an agent's, but an administrator may have chosen it. */
    UNKNOWN,
    AGENT
  }

  /**
   * A cluster property or a node attribute.
   *
   * @param node in lower case; empty for a property
   */
  record Name(String node, String name) {}

  private final Set<String> primitives = new TreeSet<>();
  private final Set<String> tested = new TreeSet<>();
  private final BiPredicate<Owner, Name> leftToCluster;

  /**
   * @param leftToCluster selects the values that count as the cluster's
   * @param configurations have the resources after which agents name their attributes, and the
   *     rules
   */
  Ownership(BiPredicate<Owner, Name> leftToCluster, Element... configurations) {
    this.leftToCluster = leftToCluster;
    Stream.of(configurations)
        .flatMap(Element::descendants)
        .forEach(element -> {
          if (element.is("primitive")) {
            primitives.add(element.id());
          }
          USES.forEach(use -> element.attribute(use).ifPresent(tested::add));
        });
  }

  /** The properties and node attributes of a configuration. */
  static Map<Name, String> values(Element configuration) {
    Map<Name, String> values = new LinkedHashMap<>();
    for (Element object :
        Iterables.concat(
            ConfigurationFile.objects(configuration, "crm_config"),
            ConfigurationFile.objects(configuration, "nodes"))) {
      for (Element set :
          object.is("node") ? object.children(SetKind.PARAMETERS.tag()) : List.of(object)) {
        set.children("nvpair")
            .forEach(pair -> values.putIfAbsent(name(object, pair), pair.attribute("value", "")));
      }
    }
    return values;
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
      return pairs(object, object, ofCluster);
    }
    if (!object.is("node")) {
      return object;
    }
    return object.withChildren(
        object.children().stream()
            .map(set -> pairs(object, set, ofCluster))
            .filter(set -> !set.children().isEmpty() || (!ofCluster && !set.has("id")))
            .toList());
  }

  private Element pairs(Element object, Element set, boolean ofCluster) {
    return set.withoutChildren(child ->
        leftToCluster.test(owner(set, child.attribute("name", "")), name(object, child))
            != ofCluster);
  }

  private Owner owner(Element set, String name) {
    if (name.isEmpty() || name.equals("#site-name") || set.is(SetKind.UTILIZATION.tag())) {
      return Owner.ADMINISTRATOR;
    }
    boolean property = set.is(SetKind.CLUSTER_OPTIONS.tag());
    if (isOfAgent(name) || (property && OF_CLUSTER.contains(name))) {
      return Owner.AGENT;
    }
    // Agents keep cluster-wide values in sets of their own, under names that are no options.
    boolean likeAgent =
        name.startsWith("#")
            || name.startsWith(SCORE)
            || (property
                ? !set.id().equals(BOOTSTRAP) && OptionScope.CLUSTER.find(name).isEmpty()
                : beginsWithPrimitive(name));
    if (!likeAgent) {
      return Owner.ADMINISTRATOR;
    }
    return tested.contains(name) ? Owner.RULE : Owner.UNKNOWN;
  }

  private boolean isOfAgent(String name) {
    return AGENT_PREFIXES.stream().anyMatch(name::startsWith)
        || AGENT_SUFFIXES.stream().anyMatch(name::endsWith)
        || (name.startsWith(SCORE)
            && primitives.contains(name.substring(SCORE.length()).replaceFirst(":[0-9]+$", "")));
  }

  private boolean beginsWithPrimitive(String name) {
    return IntStream.range(0, name.length())
        .filter(at -> name.charAt(at) == '-' || name.charAt(at) == '_')
        .anyMatch(at -> primitives.contains(name.substring(0, at)));
  }

  private static Name name(Element object, Element pair) {
    return new Name(
        object.is("node") ? Ascii.toLowerCase(object.attribute("uname", object.id())) : "",
        pair.attribute("name", ""));
  }
}
