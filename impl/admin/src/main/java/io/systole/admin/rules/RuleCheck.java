package io.systole.admin.rules;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.rules.Dates;
import io.systole.cib.rules.Explanation;
import io.systole.cib.rules.RuleExplainer;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Evaluates the rules of one CIB at one moment. */
public final class RuleCheck {

  private final Element cib;
  private final ClusterState cluster;

  /** The node, resource and operation for which the rule is evaluated. */
  public record Asked(
      Optional<Node> node, Optional<Resource> resource, Optional<RuleInput.Operation> operation) {

    public static final Asked NOTHING =
        new Asked(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * The result of a rule, with its explanation.
   *
   * @param node the node for which the rule was evaluated; empty if the rule tests no node
   */
  public record Answer(Optional<Node> node, Explanation explanation) {}

  public RuleCheck(Element cib, long nowEpochSeconds) {
    this.cib = cib;
    this.cluster = ClusterState.read(InMemoryCibUpgrade.of(cib), nowEpochSeconds, Origin.SAVED);
  }

  public ClusterState cluster() {
    return cluster;
  }

  /** The top-level rules, which are not nested in other rules, in document order. */
  public ImmutableList<Element> rules() {
    List<Element> found = new ArrayList<>();
    cib.child("configuration").ifPresent(c -> collect(c, found));
    return ImmutableList.copyOf(found);
  }

  private static void collect(Element here, List<Element> found) {
    for (Element child : here.children()) {
      if (!child.is("rule")) {
        collect(child, found);
      } else if (!child.has("id-ref")) {
        found.add(child);
      }
    }
  }

  /** The rule with this id, even if it is nested in another rule. */
  public Optional<Element> rule(String id) {
    return cib.child("configuration").stream()
        .flatMap(Element::descendants)
        .filter(e -> e.is("rule") && e.id().equals(id))
        .findFirst();
  }

  public Asked asked(
      Optional<String> node, Optional<String> resource, Optional<RuleInput.Operation> operation)
      throws AdminException {
    Asked asked = new Asked(node.map(cluster::node), resource.map(cluster::resource), operation);
    if (node.isPresent() && asked.node().isEmpty()) {
      throw AdminException.noSuch(
          "node", node.get(), cluster.nodes().stream().map(Node::name).toList());
    }
    if (resource.isPresent() && asked.resource().isEmpty()) {
      throw AdminException.noSuch(
          "resource", resource.get(), cluster.resources().stream().map(Resource::id).toList());
    }
    return asked;
  }

  /** Evaluates a rule, once per node if it tests node attributes and no node is given. */
  public ImmutableList<Answer> answers(Element rule, Asked asked) {
    boolean asksAboutNodes = rule.descendants().anyMatch(e -> e.is("expression"));
    Optional<Resource> resource = asked.resource().or(() -> holder(rule));
    if (asked.node().isPresent() || !asksAboutNodes || cluster.nodes().isEmpty()) {
      return ImmutableList.of(answer(rule, asked, asked.node(), resource));
    }
    return cluster.nodes().stream()
        .map(node -> answer(rule, asked, Optional.of(node), resource))
        .collect(ImmutableList.toImmutableList());
  }

  private Answer answer(
      Element rule, Asked asked, Optional<Node> node, Optional<Resource> resource) {
    RuleInput input = cluster.ruleInput();
    if (node.isPresent()) {
      input = input.withNode(node.get().attributes());
    }
    if (resource.isPresent()) {
      Resource known = resource.get();
      input =
          input
              .withResource(known.agent())
              .withValues(Parameters.of(cluster, known, node.orElse(null)), known.meta());
    }
    if (asked.operation().isPresent()) {
      input = input.withOperation(asked.operation().get());
    }
    return new Answer(node, RuleExplainer.explain(rule, input));
  }

  /** The resource of the rule's location constraint, or the resource that contains the rule. */
  private Optional<Resource> holder(Element rule) {
    List<Element> path = new ArrayList<>();
    if (!find(cib, rule.id(), path)) {
      return Optional.empty();
    }
    for (Element around : path.reversed()) {
      String id = around.is("rsc_location") ? around.attribute("rsc", "") : around.id();
      Resource resource = id.isEmpty() ? null : cluster.resource(id);
      if (resource != null) {
        return Optional.of(resource);
      }
    }
    return Optional.empty();
  }

  private static boolean find(Element here, String ruleId, List<Element> path) {
    if (here.is("rule") && here.id().equals(ruleId)) {
      return true;
    }
    path.add(here);
    for (Element child : here.children()) {
      if (find(child, ruleId, path)) {
        return true;
      }
    }
    path.removeLast();
    return false;
  }

  /** Parses a date into seconds since 1970. Returns the current time for null. */
  public static long moment(@Nullable String text) throws AdminException {
    if (text == null) {
      return Instant.now().getEpochSecond();
    }
    OptionalLong moment = Dates.parse(text);
    if (moment.isEmpty()) {
      throw new AdminException(
          Kind.DATA, "'" + text + "' is no date", "Write it as in 2026-12-24T18:00:00Z.");
    }
    return moment.getAsLong();
  }
}
