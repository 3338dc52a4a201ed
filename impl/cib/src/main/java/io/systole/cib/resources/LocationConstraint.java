package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.rules.Rules;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.MatchResult;

/** The nodes that some resources prefer or avoid (Pacemaker Explained, "Location constraints"). */
public final class LocationConstraint {

  private final Element xml;
  private final IdReferenceResolver references;
  private final boolean negated;
  private final Optional<PosixRegex> pattern;

  /**
   * The resources that a constraint applies to.
   *
   * @param id the id of a resource, tag or template
   * @param role the only role to which the constraint applies; empty for all roles
   * @param matches the regex groups, from group 0, if {@code rsc-pattern} matched the id
   */
  public record Subject(String id, String role, ImmutableList<String> matches) {}

  /** The node and score of a constraint without a rule. */
  public record NodeScore(String node, int score) {}

  private LocationConstraint(Element xml, IdReferenceResolver references) {
    this.xml = xml;
    this.references = references;
    String text = xml.attribute("rsc-pattern", "");
    this.negated = text.startsWith("!");
    this.pattern =
        xml.has("rsc-pattern")
            ? PosixRegex.compile(negated ? text.substring(1) : text)
            : Optional.empty();
  }

  public static LocationConstraint of(Element constraint, IdReferenceResolver references) {
    return new LocationConstraint(constraint, references);
  }

  /** All location constraints of a configuration, in document order. */
  public static ImmutableList<LocationConstraint> all(
      Element configuration, IdReferenceResolver references) {
    return configuration.child("constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_location").stream())
        .map(constraint -> of(constraint, references))
        .collect(ImmutableList.toImmutableList());
  }

  /** The resources, tags and templates that the constraint names, directly or in sets. */
  public ImmutableList<Subject> named() {
    String role = xml.attribute("role", "");
    ImmutableList.Builder<Subject> named = ImmutableList.builder();
    xml.attribute("rsc").ifPresent(id -> named.add(new Subject(id, role, ImmutableList.of())));
    for (Element child : xml.children("resource_set")) {
      Element set = references.resolve(child);
      for (Element reference : set.children("resource_ref")) {
        named.add(new Subject(reference.id(), set.attribute("role", role), ImmutableList.of()));
      }
    }
    return named.build();
  }

  /** Whether the constraint has a pattern for the ids of top-level resources. */
  public boolean hasPattern() {
    return pattern.isPresent();
  }

  /** Returns the top-level resource {@code id} if {@code rsc-pattern} selects it, else empty. */
  public Optional<Subject> matched(String id) {
    if (pattern.isEmpty()) {
      return Optional.empty();
    }
    Optional<MatchResult> found = pattern.get().find(id);
    if (found.isPresent() == negated) {
      return Optional.empty();
    }
    ImmutableList.Builder<String> groups = ImmutableList.builder();
    for (int i = 0; found.isPresent() && i <= found.get().groupCount(); i++) {
      groups.add(Optional.ofNullable(found.get().group(i)).orElse(""));
    }
    return Optional.of(new Subject(id, xml.attribute("role", ""), groups.build()));
  }

  /** The constraint's node and score, if it has both attributes. Its rules are then ignored. */
  public Optional<NodeScore> byNode() {
    return xml.has("node") && xml.has("score")
        ? Optional.of(
            new NodeScore(xml.attribute("node", ""), Score.parse(xml.attribute("score", "0"), 0)))
        : Optional.empty();
  }

  /** The constraint's rules. Each rule gives scores independently of the others. */
  public ImmutableList<Element> rules() {
    return xml.children("rule").stream()
        .map(references::resolve)
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The score that a rule gives a node; empty if the rule does not hold for the node.
   *
   * @param input the facts about the node and the resource
   */
  public static OptionalInt score(Element rule, RuleInput input) {
    if (!Rules.holds(rule, input)) {
      return OptionalInt.empty();
    }
    if (!rule.has("score-attribute")) {
      return OptionalInt.of(Score.parse(rule.attribute("score", "0"), 0));
    }
    Map<String, String> node = input.node();
    String value = node == null ? "" : node.getOrDefault(rule.attribute("score-attribute", ""), "");
    return OptionalInt.of(value.isEmpty() ? -Score.INFINITY : Score.parse(value, 0));
  }
}
