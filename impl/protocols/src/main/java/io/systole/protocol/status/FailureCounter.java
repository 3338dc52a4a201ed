package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import io.systole.cib.FailCountKey;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.transition.TransitionRun;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Counts how often resources fail on nodes, as node attributes (Pacemaker Explained, "Resource
 * failure"). What looks at a resource before anything is known of it counts for nothing. Nor does a
 * migration: the resource may still start on either node.
 */
final class FailureCounter {

  private static final String INFINITY = "INFINITY";

  private FailureCounter() {}

  static void count(StatusStep step, SeenResult failure) {
    Optional<String> value = value(step, failure.name(), failure.intervalMillis());
    if (value.isEmpty()) {
      return;
    }
    FailCountKey key = key(failure);
    // The date goes first. Beside the date of an earlier failure the new count could expire at
    // once.
    if (failure.at().isPresent()) {
      step.setAttribute(failure.node(), key.timeAttribute(), failure.at());
    }
    update(step, failure.node(), key.countAttribute(), value.get());
  }

  private static FailCountKey key(SeenResult failure) {
    return FailCountKey.of(failure.resource(), failure.name(), failure.intervalMillis());
  }

  private static void update(StatusStep step, NodeName node, String name, String value) {
    if (!value.equals(INFINITY) || !INFINITY.equals(values(step, node).get(name))) {
      step.setBeforePlanning(node, name, value);
    }
  }

  private static ImmutableSortedMap<String, String> values(StatusStep step, NodeName node) {
    return step.state().attributesOf(node);
  }

  /** Counts failures of the time without a DC, which no DC has counted: their dates differ. */
  static void catchUp(StatusStep step) {
    Optional<DcRound> dc = step.dcRound();
    if (dc.isEmpty() || step.state().attributes().isEmpty()) {
      return;
    }
    for (NodeName node : Sets.union(dc.get().members(), NodeStates.remote(step.cib()).keySet())) {
      Optional<Element> state = step.cib().nodeState(node);
      for (SeenResult result : SeenResult.of(node, state)) {
        if (SeenResult.isFailureEntry(result.operation())
            && !result.isPending()
            && !result.isAsExpected()) {
          if (isNew(step, result)) {
            count(step, result);
          }
          DeviceRetries.seen(step, result);
        }
      }
    }
  }

  /**
   * Somebody has cleared a count. The failure is forgotten with it, or the next DC would count it
   * once more.
   */
  static void cleared(StatusStep step, NodeName node, String attribute) {
    if (step.dcRound().isEmpty() || FailCountKey.ofCount(attribute).isEmpty()) {
      return;
    }
    for (SeenResult result : SeenResult.of(node, step.cib().nodeState(node))) {
      if (SeenResult.isFailureEntry(result.operation())
          && key(result).countAttribute().equals(attribute)) {
        HistoryEdits.forgetFailure(step, result.resource(), node);
      }
    }
  }

  private static boolean isNew(StatusStep step, SeenResult failure) {
    String name = key(failure).timeAttribute();
    Optional<Long> counted =
        Optional.ofNullable(values(step, failure.node()).get(name))
            .flatMap(text -> Optional.ofNullable(Longs.tryParse(text)));
    Optional<Long> at = failure.at().flatMap(text -> Optional.ofNullable(Longs.tryParse(text)));
    return at.isPresent() && counted.filter(at.get()::equals).isEmpty();
  }

  private static Optional<String> value(StatusStep step, String operation, int intervalMillis) {
    Optional<TransitionGraph> graph = step.scope().transition().run().map(TransitionRun::graph);
    if (intervalMillis > 0) {
      return Optional.of("value++");
    }
    return switch (operation) {
      case "start" -> Optional.of(offset(graph.map(TransitionGraph::failedStartOffset), step));
      case "stop" ->
          Optional.of(
              offset(
                  graph.map(TransitionGraph::failedStopOffset).or(() -> Optional.of(INFINITY)),
                  step));
      case "promote", "demote" -> Optional.of("value++");
      default -> Optional.empty();
    };
  }

  /**
   * Returns the increment for a failed start or stop. The graph sets it; otherwise {@code
   * start-failure-is-fatal} decides.
   */
  private static String offset(Optional<String> asked, StatusStep step) {
    boolean fatal = step.state().options().flag(ClusterOption.START_FAILURE_IS_FATAL);
    return asked.orElse(fatal ? INFINITY : "1").equals(INFINITY) ? INFINITY : "value++";
  }

  /** The graph wants a resource's failures on a node to be forgotten. */
  static void clear(StatusStep step, String resource, NodeName node) {
    for (String name : values(step, node).keySet()) {
      if (FailCountKey.isAbout(name, resource)) {
        step.setAttribute(node, name, Optional.empty());
      }
    }
    HistoryEdits.forgetFailure(step, resource, node);
  }
}
