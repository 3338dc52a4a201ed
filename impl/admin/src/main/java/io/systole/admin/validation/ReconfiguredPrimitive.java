package io.systole.admin.validation;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.PlanForecast;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.kernel.AgentName;
import io.systole.node.validation.AgentValidationCall;
import io.systole.scheduler.Plan;
import io.systole.scheduler.graph.ParametersForValidation;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A primitive or instance whose agent or parameters are being changed.
 *
 * @param node the node on which the resource will run, or could run if it stays stopped
 * @param present the values before the change; empty for a new resource
 * @param restarts whether the resource is healthy now, and the plan will restart or reload it
 * @param awaited the resources that the plan starts, promotes or reloads before this resource
 */
record ReconfiguredPrimitive(
    Resource resource,
    Node node,
    Values wanted,
    Optional<Values> present,
    boolean restarts,
    List<String> awaited) {

  record Values(AgentName agent, ImmutableSortedMap<String, String> parameters) {

    static Values of(ClusterState cluster, Resource primitive, Node node) {
      return new Values(
          AgentCatalog.nameOf(primitive.xml()),
          ParametersForValidation.parameters(cluster, primitive, node));
    }
  }

  static List<ReconfiguredPrimitive> between(Element before, Element after, long now) {
    ClusterState old = ClusterState.read(InMemoryCibUpgrade.of(before), now, Origin.LIVE);
    Map<String, Resource> known = new HashMap<>();
    primitives(old).forEach(one -> known.putIfAbsent(one.configId(), one));
    Plan plan = PlanForecast.plan(after, now, Origin.LIVE);
    PlannedStartsAndReloads activations = new PlannedStartsAndReloads(plan.graph());
    List<ReconfiguredPrimitive> changed = new ArrayList<>();
    for (Resource one :
        primitives(plan.cluster()).filter(ReconfiguredPrimitive::isAsked).toList()) {
      Optional<Node> place = place(plan, one);
      if (place.isEmpty()) {
        continue;
      }
      Node node = place.get();
      Node former = Objects.requireNonNullElse(old.node(node.name()), node);
      Values wanted = Values.of(plan.cluster(), one, node);
      Optional<Values> present =
          Optional.ofNullable(known.get(one.configId())).map(its -> Values.of(old, its, former));
      if (!present.equals(Optional.of(wanted))) {
        boolean restarts = isHealthy(one) && activations.has(one, node);
        changed.add(
            new ReconfiguredPrimitive(
                one, node, wanted, present, restarts, activations.before(one, node)));
      }
    }
    return changed;
  }

  /**
   * Whether the change should be refused if the agent rejects the new parameters. This is so if a
   * healthy resource would restart at once. If other resources start first, the rejection proves
   * little: those resources might provide something that the new parameters need.
   */
  boolean isDecisive() {
    return restarts && awaited.isEmpty();
  }

  /** Builds the agent's {@code validate-all} call; empty if the resource's node is unreachable. */
  Optional<AgentValidationCall> call(Values values) {
    Map<String, String> all = new HashMap<>();
    // OCF 1.1: at check level 10, validate-all examines the machine as well as the parameters.
    all.put("OCF_CHECK_LEVEL", "10");
    all.putAll(values.parameters());
    all.putAll(ValidationSideEffectGuard.of(values.agent()).replaced());
    all.putAll(ParametersForValidation.meta(resource, node));
    Resource connection = node.connection();
    return Optional.ofNullable(connection == null ? node : connection.status().onlyRunning())
        .filter(_ -> node.online())
        .map(host ->
            new AgentValidationCall(
                resource.nameOnNodes(),
                values.agent(),
                host.name(),
                Optional.of(node.name()).filter(_ -> connection != null),
                ImmutableSortedMap.copyOf(all)));
  }

  /** The changed parameters that the agent cannot check without modifying the service's files. */
  List<String> withheld() {
    return ValidationSideEffectGuard.of(wanted.agent()).unchecked().stream()
        .filter(name ->
            present
                .filter(old ->
                    !Objects.equals(old.parameters().get(name), wanted.parameters().get(name)))
                .isPresent())
        .toList();
  }

  private static Stream<Resource> primitives(ClusterState cluster) {
    return cluster.resources().stream().filter(one -> one.isPrimitive() && !one.orphan());
  }

  private static boolean isAsked(Resource primitive) {
    Operation own = OperationOptionResolver.find(primitive, AgentValidationCall.ACTION, 0, true);
    return primitive.standard().equals("ocf")
        && !primitive.isConnection()
        && !primitive.implicit()
        && (own == null || own.enabled());
  }

  private static boolean isHealthy(Resource primitive) {
    List<Node> nodes = primitive.status().running();
    return !primitive.status().failed()
        && !nodes.isEmpty()
        && nodes.stream().allMatch(node -> node.online() && !node.unclean());
  }

  /** The node on which to validate. A stopped clone is validated once, as its first instance. */
  private static Optional<Node> place(Plan plan, Resource primitive) {
    Node assigned = plan.assignment().node(primitive);
    if (assigned != null) {
      return Optional.of(assigned);
    }
    List<Resource> instances =
        primitive
            .top()
            .primitives()
            .filter(one -> one.configId().equals(primitive.configId()))
            .toList();
    boolean standsForAll =
        instances.getFirst().equals(primitive)
            && instances.stream().allMatch(one -> plan.assignment().node(one) == null);
    return standsForAll ? likeliestNode(plan, primitive) : Optional.empty();
  }

  /** A node on which the primitive or its group runs, or else the allowed node that it prefers. */
  private static Optional<Node> likeliestNode(Plan plan, Resource primitive) {
    Scores scores = plan.preferences().scores(primitive);
    Stream<Node> used =
        Stream.concat(Stream.of(primitive), primitive.top().primitives())
            .flatMap(one -> one.status().running().stream());
    Stream<Node> allowed =
        plan.cluster().nodes().stream()
            .filter(node -> scores.has(node.index()) && scores.get(node.index()) >= 0)
            .sorted(
                Comparator.comparing(Node::standby)
                    .thenComparingInt(node -> -scores.get(node.index()))
                    .thenComparing(node -> !node.isMember()));
    return Stream.concat(used, allowed)
        .filter(node -> node.online() && !node.unclean())
        .findFirst();
  }
}
