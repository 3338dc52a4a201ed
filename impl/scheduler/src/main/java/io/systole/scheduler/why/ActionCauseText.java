package io.systole.scheduler.why;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.assignment.PromotionReason;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives the reason for an action, as a clause that follows "because". This class needs no recorded
 * scores. So every preview and every recorded decision can include the reason.
 */
public final class ActionCauseText {
  private static final int MAX_OBSTACLES = 3;

  private final Plan plan;
  private final Supplier<ImmutableListMultimap<Resource, ScoreContribution>> against;

  private final Predicate<Node> named;

  public ActionCauseText(Plan plan) {
    this(plan, _ -> true);
  }

  /** Creates an instance whose texts mention only the nodes that {@code named} accepts. */
  public ActionCauseText(Plan plan, Predicate<Node> named) {
    this.plan = plan;
    this.named = named;
    against =
        Suppliers.memoize(() ->
            Multimaps.index(
                plan.preferences().contributions().stream()
                    .filter(one -> one.score() < 0)
                    .iterator(),
                ScoreContribution::resource));
  }

  public String of(Resource resource, ActionReason reason) {
    return reason == ActionReason.Simple.NO_NODE ? withoutNode(resource) : ReasonText.plain(reason);
  }

  /** The reason why a primitive gets no node; empty if any of its instances gets a node. */
  public Optional<String> ofAbsence(String configuredId) {
    List<Resource> instances =
        plan.cluster().resources().stream()
            .filter(one -> one.isPrimitive() && one.configId().equals(configuredId))
            .toList();
    return instances.stream().allMatch(one -> hasNoNode(one) && plan.assignment().managed(one))
        ? instances.stream().findFirst().map(this::withoutNode)
        : Optional.empty();
  }

  /**
   * Explains why a clone has no instance that could be promoted next, such as "node2 has no
   * promotion score". Empty if some unpromoted instance is eligible, or if none is running.
   */
  public Optional<String> ofUnfitReplicas(String cloneId) {
    List<Resource> replicas =
        Optional.ofNullable(plan.cluster().resource(cloneId)).stream()
            .flatMap(clone -> clone.children().stream())
            .filter(one ->
                cause(one)
                    .filter(cause ->
                        cause != PromotionReason.Cause.PROMOTED
                            && cause != PromotionReason.Cause.HELD)
                    .isPresent())
            .toList();
    boolean unfit =
        replicas.stream()
            .flatMap(one -> cause(one).stream())
            .allMatch(cause ->
                cause == PromotionReason.Cause.NO_SCORE
                    || cause == PromotionReason.Cause.NEGATIVE_SCORE);
    return replicas.stream()
        .findFirst()
        .filter(_ -> unfit)
        .map(one -> {
          String node = requireNonNull(plan.assignment().location(one)).name();
          return PromotionText.ban(plan, one)
              .map(id -> id + " keeps the promoted role off " + node)
              .orElse(
                  node
                      + (cause(one).equals(Optional.of(PromotionReason.Cause.NO_SCORE))
                          ? " has no promotion score"
                          : " has a negative promotion score"));
        });
  }

  private Optional<PromotionReason.Cause> cause(Resource instance) {
    return plan.assignment().promotion(instance).map(PromotionReason::cause);
  }

  /** Why a resource gets no node. Pacemaker, in contrast, does not distinguish the causes. */
  private String withoutNode(Resource resource) {
    if (resource.orphan()) {
      return resource.top().orphan()
          ? "it is no longer configured"
          : "its clone has more instances than it allows";
    }
    return StopRequest.of(plan, resource).stream()
        .findFirst()
        .map(StopRequest::clause)
        .or(() ->
            Optional.ofNullable(resource.container())
                .filter(this::hasNoNode)
                .map(one -> "it needs " + one.id() + ", which will not run"))
        .or(() -> missingPrimary(resource))
        .orElseGet(() -> obstacles(resource));
  }

  private Optional<String> missingPrimary(Resource resource) {
    // If the resource itself can run on no node, do not blame a resource that it depends on.
    if (candidates(resource).allMatch(node -> obstacle(resource, node).isPresent())) {
      return Optional.empty();
    }
    return mandatory(resource)
        .filter(one -> one.score() > 0)
        .flatMap(one -> unmet(one).stream())
        .findFirst();
  }

  private Optional<String> unmet(Colocation colocation) {
    Resource primary = colocation.primary();
    Resource needed =
        primary.isGroup()
            ? primary.children().stream().filter(this::hasNoNode).findFirst().orElse(primary)
            : primary;
    if (hasNoNode(needed)) {
      return Optional.of("it needs " + needed.id() + ", which will not run");
    }
    boolean unpromoted =
        colocation.primaryRole() == Role.PROMOTED
            && plan.cluster().resources().stream()
                .noneMatch(one ->
                    one.isWithin(primary)
                        && one.isPrimitive()
                        && plan.assignment().nextRole(one) == Role.PROMOTED);
    return Optional.of("it needs " + primary.id() + ", which will not be promoted")
        .filter(_ -> unpromoted);
  }

  private Stream<Colocation> mandatory(Resource resource) {
    return Stream.iterate(resource, Objects::nonNull, Resource::parent)
        .flatMap(one -> plan.preferences().dependsOn(one).stream())
        .filter(Colocation::mandatory);
  }

  private boolean hasNoNode(Resource resource) {
    return plan.assignment().location(resource) == null;
  }

  /** The nodes to mention in the explanation. For a running clone instance, only its own node. */
  private Stream<Node> candidates(Resource resource) {
    List<Node> running = resource.status().running();
    return !running.isEmpty() && (resource.outermost().isClone() || resource.outermost().isBundle())
        ? running.stream()
        : Stream.concat(running.stream(), plan.cluster().nodes().stream().filter(Node::isMember))
            .distinct();
  }

  private String obstacles(Resource resource) {
    List<Node> nodes = candidates(resource).filter(named).toList();
    List<String> found =
        new ArrayList<>(
            nodes.stream().flatMap(node -> obstacle(resource, node).stream()).distinct().toList());
    if (nodes.isEmpty() || nodes.stream().anyMatch(node -> obstacle(resource, node).isEmpty())) {
      found.add(remaining(resource, found.isEmpty() ? "no node" : "no other node"));
    }
    return String.join("; ", Iterables.limit(found, MAX_OBSTACLES))
        + (found.size() > MAX_OBSTACLES ? "; and more" : "");
  }

  /**
   * The fallback text for nodes that neither a ban nor their state rules out, such as "no other
   * node fits its utilization". It lists possible causes; {@link PlanExplainer} finds the real one.
   */
  private String remaining(Resource resource, String nodes) {
    List<String> primaries =
        mandatory(resource).map(one -> one.primary().id()).distinct().limit(MAX_OBSTACLES).toList();
    List<String> rules = new ArrayList<>();
    if (!primaries.isEmpty()) {
      rules.add("its colocation with " + ReasonText.list(primaries));
    }
    if (!plan.assignment().needs(resource).isEmpty()) {
      rules.add("its utilization");
    }
    if (resource.outermost().isClone() || resource.outermost().isBundle()) {
      rules.add("the limits of " + resource.outermost().id());
    }
    return nodes + " fits " + (rules.isEmpty() ? "its colocations" : ReasonText.list(rules));
  }

  private Optional<String> obstacle(Resource resource, Node node) {
    Scores scores = plan.preferences().scores(resource);
    Optional<ScoreContribution> worst =
        against.get().get(resource).stream()
            .filter(one -> one.node() == node && scores.get(node.index()) < 0)
            .min(Comparator.comparingInt(ScoreContribution::score));
    if (worst.filter(one -> one.element().startsWith(TemporaryChanges.PREFIX)).isPresent()) {
      return Optional.of(StopRequest.TEMPORARY.clause());
    }
    if (node.unclean()) {
      return Optional.of(node.name() + " has to be fenced");
    }
    if (node.isSilent() && !plan.assignment().conditions().available(node)) {
      return Optional.of("the connection to " + node.name() + " has failed to start");
    }
    String condition = NodeConditionText.of(plan.cluster(), node);
    if (!condition.isEmpty() && !plan.assignment().conditions().available(node)) {
      return Optional.of(node.name() + " " + condition);
    }
    if (!scores.has(node.index())) {
      return Optional.of("no location constraint allows it on " + node.name());
    }
    return worst
        .map(one -> ban(one, node))
        .or(() ->
            Optional.of("the connection to " + node.name() + " ends")
                .filter(_ -> !plan.assignment().conditions().available(node)));
  }

  private static String ban(ScoreContribution worst, Node node) {
    return worst.element().isEmpty()
        ? worst.reason().replace(" there", " on " + node.name())
        : worst.element() + " keeps it off " + node.name();
  }
}
