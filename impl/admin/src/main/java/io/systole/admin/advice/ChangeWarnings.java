package io.systole.admin.advice;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Multimaps;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.AgentDefaults;
import io.systole.agents.AgentMetadata;
import io.systole.cib.check.ConfigurationLinter;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds likely mistakes in a change that the cluster has accepted. */
public final class ChangeWarnings {
  private ChangeWarnings() {}

  /** The warnings that apply to the CIB {@code after} a change, but not {@code before} it. */
  public static List<String> of(AgentCatalog agents, Element before, Element after) {
    Set<String> warnings = new LinkedHashSet<>(ofVerify(after));
    ofVerify(before).forEach(warnings::remove);
    AttributeSets sets = new AttributeSets(after);
    Set<Element> unchanged = primitives(before).collect(Collectors.toSet());
    Multimaps.index(
            primitives(after).filter(one -> !unchanged.contains(one)).toList(),
            AgentCatalog::nameOf)
        .asMap()
        .forEach((agent, users) -> warnings.addAll(ofAgent(agents, sets, agent, users)));
    return List.copyOf(warnings);
  }

  public static List<String> ofVerify(Element cib) {
    return ConfigurationLinter.check(cib).stream()
        .map(finding ->
            "warning: " + finding.where() + ": " + finding.reason() + "; " + finding.remedy())
        .toList();
  }

  private static Stream<Element> primitives(Element cib) {
    return cib.at("configuration", "resources").stream()
        .flatMap(Element::descendants)
        .filter(one -> one.is("primitive") && one.has("type"));
  }

  private static List<String> ofAgent(
      AgentCatalog agents, AttributeSets sets, AgentName agent, Collection<Element> users) {
    AgentMetadata metadata;
    try {
      metadata = agents.describe(agent);
    } catch (AdminException e) {
      return List.of("warning: this node cannot use " + agent + ": " + e.getMessage());
    }
    return users.stream()
        .flatMap(user ->
            sets.possible(user, SetKind.PARAMETERS)
                .flatMap(pair -> pair.attribute("name").stream())
                .filter(name -> !new AgentDefaults(user.id(), agent, metadata).knows(name))
                .map(name ->
                    lenientFormat(
                        "warning: %s: %s has no parameter '%s'; see: systole agent show %s",
                        user.id(), agent, name, agent)))
        .toList();
  }
}
