package io.systole.protocol.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.protocol.planning.NodeAttribute;
import io.systole.protocol.planning.OperationResult;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.planning.ResultFacts;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads results for the planner, which derives node attributes such as fail counts from them. */
public record ResultReader(StatusState status) {
  private static final ImmutableSet<String> PROMOTED =
      ImmutableSet.of(
          Integer.toString(OcfResult.PROMOTED), Integer.toString(OcfResult.DEGRADED_PROMOTED));

  public OperationResult read(ResultInCib result) {
    NodeName node = result.node();
    boolean deviceStart =
        result.record().task() == Task.START
            && ResultInCib.resource(status.cib().nodeState(node), result.resource())
                .filter(resource -> resource.attribute("class", "").equals("stonith"))
                .isPresent();
    return new OperationResult(
        node,
        result.resource(),
        result.record().operation(),
        result.record().intervalMillis(),
        result.isAsExpected(),
        result.at(),
        deviceStart,
        PROMOTED.contains(result.operation().attribute("rc-code", ""))
            && !hasScore(node, result.resource()));
  }

  /** The last failure of each resource on the members and on the remote nodes. */
  public ImmutableList<OperationResult> failures(Set<NodeName> members) {
    return results(Sets.union(members, NodeStates.remote(status.cib()).keySet()))
        .filter(result ->
            ResultInCib.isFailureEntry(result.operation())
                && !result.isPending()
                && !result.isAsExpected())
        .map(this::read)
        .collect(toImmutableList());
  }

  public PlannerEvent deviceRetryDue(String device, Set<NodeName> members, ResultFacts facts) {
    List<ResultInCib> results =
        results(members).filter(result -> result.resource().equals(device)).toList();
    ImmutableList<NodeName> failedOn =
        results.stream()
            .filter(result ->
                ResultInCib.isFailureEntry(result.operation())
                    && result.record().task() == Task.START)
            .map(ResultInCib::node)
            .collect(toImmutableList());
    return new PlannerEvent.DeviceRetryDue(
        device, failedOn, results.stream().anyMatch(ResultInCib::leftItStarted), facts);
  }

  /**
   * Collects the facts for counting a failure. The running plan specifies whether a failed start or
   * stop bans the resource from its node. Without a plan, a failed stop always does, and a failed
   * start follows {@code start-failure-is-fatal}.
   */
  public ResultFacts facts(NodeName dc, Optional<TransitionGraph> plan) {
    return new ResultFacts(
        dc,
        status.attributes().orElse(ImmutableSortedMap.of()),
        plan.map(graph -> graph.failedStartOffset().equals("INFINITY"))
            .orElseGet(() -> status.options().flag(ClusterOption.START_FAILURE_IS_FATAL)),
        plan.map(graph -> graph.failedStopOffset().equals("INFINITY")).orElse(true));
  }

  /** Finds the promotion holds that can end, because the agent has set a promotion score. */
  ImmutableList<NodeAttribute> scoredHolds() {
    return status.attributes().stream()
        .flatMap(all -> all.keySet().stream())
        .flatMap(node ->
            status.attributesOf(node).keySet().stream()
                .filter(name ->
                    PromotionAttributes.ofHold(name).filter(id -> hasScore(node, id)).isPresent())
                .map(name -> new NodeAttribute(node, name)))
        .collect(toImmutableList());
  }

  private Stream<ResultInCib> results(Set<NodeName> nodes) {
    return nodes.stream()
        .flatMap(node -> ResultInCib.of(node, status.cib().nodeState(node)).stream());
  }

  private boolean hasScore(NodeName node, String resource) {
    String score = PromotionAttributes.score(resource);
    return status.attributesOf(node).containsKey(score)
        || status.cib().nodes().stream()
            .filter(listed -> NodeIds.isOf(listed, node))
            .flatMap(Element::descendants)
            .anyMatch(pair -> pair.attribute("name", "").equals(score));
  }
}
