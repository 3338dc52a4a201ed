package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import io.systole.cib.FailCountKey;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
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

  static void count(StepContext step, SeenResult failure) {
    Optional<String> value = value(step, failure.name(), failure.intervalMillis());
    if (value.isEmpty()) {
      return;
    }
    FailCountKey key = key(failure);
    // The date goes first. Beside the date of an earlier failure the new count could expire at
    // once.
    if (failure.at().isPresent()) {
      step.emit(
          new ControllerEffect.UpdateAttribute(failure.node(), key.timeAttribute(), failure.at()));
    }
    update(step, failure.node(), key.countAttribute(), value.get());
  }

  private static FailCountKey key(SeenResult failure) {
    return FailCountKey.of(failure.resource(), failure.name(), failure.intervalMillis());
  }

  private static void update(StepContext step, NodeName node, String name, String value) {
    if (!value.equals(INFINITY) || !INFINITY.equals(values(step, node).get(name))) {
      TransientAttributesWriter.setBeforePlanning(step, node, name, value);
    }
  }

  private static ImmutableSortedMap<String, String> values(StepContext step, NodeName node) {
    return step.state().daemons().attributesOf(node);
  }

  /** Counts failures of the time without a DC, which no DC has counted: their dates differ. */
  static void catchUp(StepContext step) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty() || step.state().daemons().attributes().isEmpty()) {
      return;
    }
    for (NodeName node :
        Sets.union(dc.get().members(), NodeStates.remote(step.state().daemons().cib()).keySet())) {
      Optional<Element> state = step.state().daemons().cib().nodeState(node);
      for (SeenResult result : SeenResult.of(node, state)) {
        boolean failure = result.operation().id().endsWith("_last_failure_0");
        if (failure && !result.isPending() && !result.isAsExpected()) {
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
  static void cleared(StepContext step, NodeName node, String attribute) {
    if (step.state().dc().isEmpty() || FailCountKey.ofCount(attribute).isEmpty()) {
      return;
    }
    for (SeenResult result : SeenResult.of(node, step.state().daemons().cib().nodeState(node))) {
      if (SeenResult.isFailureEntry(result.operation())
          && key(result).countAttribute().equals(attribute)) {
        HistoryEdits.forgetFailure(step, result.resource(), node);
      }
    }
  }

  private static boolean isNew(StepContext step, SeenResult failure) {
    String name = key(failure).timeAttribute();
    Optional<Long> counted =
        Optional.ofNullable(values(step, failure.node()).get(name))
            .flatMap(text -> Optional.ofNullable(Longs.tryParse(text)));
    Optional<Long> at = failure.at().flatMap(text -> Optional.ofNullable(Longs.tryParse(text)));
    return at.isPresent() && counted.filter(at.get()::equals).isEmpty();
  }

  private static Optional<String> value(StepContext step, String operation, int intervalMillis) {
    Optional<TransitionGraph> graph = step.state().transition().run().map(TransitionRun::graph);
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
  private static String offset(Optional<String> asked, StepContext step) {
    boolean fatal = step.state().daemons().options().flag(ClusterOption.START_FAILURE_IS_FATAL);
    return asked.orElse(fatal ? INFINITY : "1").equals(INFINITY) ? INFINITY : "value++";
  }

  /** The graph wants a resource's failures on a node to be forgotten. */
  static void clear(StepContext step, GraphAction action, NodeName node) {
    Optional<String> resource = action.element().child("primitive").map(Element::id);
    ImmutableSortedMap<String, String> values = values(step, node);
    if (resource.isEmpty()) {
      return;
    }
    for (String name : values.keySet()) {
      if (FailCountKey.isAbout(name, resource.get())) {
        step.emit(new ControllerEffect.UpdateAttribute(node, name, Optional.empty()));
      }
    }
    HistoryEdits.forgetFailure(step, resource.get(), node);
  }
}
