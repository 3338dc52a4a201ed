package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Author;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides who owns a setting or constraint: an administrator, or a program such as the cluster or
 * an agent. The owner is the recorded author. Pacemaker and older Systole versions record no
 * authors; in that case the owner is guessed from the name of the setting or constraint.
 */
final class SettingOwnership {

  /** The set of cluster options that all front ends write to. */
  static final String BOOTSTRAP = "cib-bootstrap-options";

  private static final ImmutableSet<String> OF_CLUSTER =
      ImmutableSet.of(
          "cluster-infrastructure",
          "cluster-name",
          "dc-version",
          "have-watchdog",
          "last-lrm-refresh");

  /** Name prefixes of the node attributes that SAP HANA and RabbitMQ agents and hooks write. */
  private static final ImmutableList<String> AGENT_PREFIXES =
      ImmutableList.of("hana_", "lpa_", "rmq-node-attr-");

  /** PostgreSQL, MySQL and Redis agents store replication state under names with these endings. */
  private static final ImmutableList<String> AGENT_SUFFIXES =
      ImmutableList.of(
          "-data-status", "-receiver-status", "-xlog-loc", "-master-baseline", "REPL_INFO");

  private static final ImmutableList<String> USES =
      ImmutableList.of("attribute", "score-attribute", "node-attribute", "target-attribute");
  private static final String SCORE = "master-";

  /** The id prefix of the constraint that DRBD adds to forbid promotion on an outdated node. */
  private static final String DRBD_FENCE = "drbd-fence-by-handler";

  enum Owner {
    ADMINISTRATOR,
    /**
     * The name suggests that an agent wrote the setting. But a rule uses the setting, so an
     * administrator is more likely. Older Systole versions did not export such settings. So the
     * setting is not deleted when an administrator applies an exported file without it.
     */
    RULE,
    /** The setting's name suggests an agent, but an administrator may have written it. */
    UNKNOWN,
    /** The owner is the cluster, an agent, an outside program or a running command. */
    PROGRAM
  }

  private final Set<String> primitives = new TreeSet<>();
  private final Set<String> tested = new TreeSet<>();
  private final ImmutableSortedMap<String, Author> recorded;

  SettingOwnership(Element configuration) {
    recorded = SettingAuthors.of(configuration);
    configuration
        .descendants()
        .forEach(element -> {
          if (element.is("primitive")) {
            primitives.add(element.id());
          }
          USES.forEach(use -> element.attribute(use).ifPresent(tested::add));
        });
  }

  Owner of(Part part) {
    return author(part)
        .filter(_ -> !isReserved(part))
        .map(author -> author.isAdministrator() ? Owner.ADMINISTRATOR : Owner.PROGRAM)
        .orElseGet(() -> byName(part));
  }

  Optional<Author> author(Part part) {
    return recorded.isEmpty() ? Optional.empty() : Optional.ofNullable(recorded.get(part.key()));
  }

  /** Guesses the owner of a setting or constraint from its name, ignoring the recorded author. */
  Owner byName(Part part) {
    String name = part.name();
    if (isReserved(part)) {
      return Owner.PROGRAM;
    }
    if (!isAttribute(part) || name.equals("#site-name")) {
      return Owner.ADMINISTRATOR;
    }
    if (hasAgentPrefix(name) || AGENT_SUFFIXES.stream().anyMatch(name::endsWith)) {
      return Owner.PROGRAM;
    }
    // These names suggest that an agent wrote the setting: "#x", "master-x", a node attribute named
    // after a resource, or an unknown cluster property outside cib-bootstrap-options.
    boolean likeAgent =
        name.startsWith("#")
            || name.startsWith(SCORE)
            || (part.isOfNode()
                ? followsPrimitive(name, _ -> true)
                : !part.parent().id().equals(BOOTSTRAP)
                    && OptionScope.CLUSTER.find(name).isEmpty());
    if (!likeAgent) {
      return Owner.ADMINISTRATOR;
    }
    return isTested(part) ? Owner.RULE : Owner.UNKNOWN;
  }

  /** Whether the name is reserved for the cluster or DRBD, such as {@code dc-version}. */
  boolean isReserved(Part part) {
    String name = part.name();
    if (!isAttribute(part)) {
      return part.holder().equals(ElementsWithAuthor.CONSTRAINTS)
          && (name.startsWith(DRBD_FENCE) || FailedPrimaryBan.isId(name));
    }
    return name.startsWith("systole-")
        || part.parent().id().equals(SettingAuthors.SET)
        || (!part.isOfNode() && OF_CLUSTER.contains(name))
        || (name.startsWith(SCORE)
            && primitives.contains(name.substring(SCORE.length()).replaceFirst(":[0-9]+$", "")));
  }

  /**
   * Whether the name shows that a hook, a helper script of an agent, writes this setting. For
   * example, SAP HANA's hooks set the {@code hana_} node attributes.
   */
  boolean isWrittenByHooks(Part part) {
    return isAttribute(part)
        && (hasAgentPrefix(part.name())
            || followsPrimitive(
                part.name(), rest -> AGENT_SUFFIXES.stream().anyMatch(rest::endsWith)));
  }

  /** Whether a rule, a colocation or a fencing level uses a node attribute with this name. */
  boolean isTested(Part part) {
    return tested.contains(part.name());
  }

  boolean hasResources() {
    return !primitives.isEmpty();
  }

  private static boolean isAttribute(Part part) {
    return part.isPair()
        && (part.isOfNode()
            ? !part.parent().is(SetKind.UTILIZATION.tag())
            : part.holder().equals(ElementsWithAuthor.PROPERTIES));
  }

  private static boolean hasAgentPrefix(String name) {
    return AGENT_PREFIXES.stream().anyMatch(name::startsWith);
  }

  /** Whether a name looks like "db-x" or "db_x", where "db" is the id of a primitive. */
  private boolean followsPrimitive(String name, Predicate<String> rest) {
    return IntStream.range(0, name.length())
        .filter(at -> name.charAt(at) == '-' || name.charAt(at) == '_')
        .anyMatch(
            at -> primitives.contains(name.substring(0, at)) && rest.test(name.substring(at)));
  }
}
