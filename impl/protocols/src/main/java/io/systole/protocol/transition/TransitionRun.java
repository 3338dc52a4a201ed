package io.systole.protocol.transition;

import io.systole.cib.graph.TransitionGraph;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * A transition under way.
 *
 * @param end the outcome, once the transition was aborted or an action has failed
 */
public record TransitionRun(
    TransitionGraph graph, ActionStatuses status, Optional<TransitionOutcome> end, String reason) {

  static TransitionRun of(TransitionGraph graph) {
    return new TransitionRun(graph, ActionStatuses.of(graph), Optional.empty(), "");
  }

  /** A run with the given statuses of its actions, as a trace reports them. */
  public static TransitionRun at(
      TransitionGraph graph,
      SortedMap<Integer, ActionStatus> status,
      Optional<TransitionOutcome> end) {
    ActionStatuses all = ActionStatuses.of(graph);
    for (Map.Entry<Integer, ActionStatus> action : status.entrySet()) {
      all = all.with(action.getKey(), action.getValue());
    }
    return new TransitionRun(graph, all, end, "");
  }

  public int count(ActionStatus wanted) {
    return Collections.frequency(status.values(), wanted);
  }

  public boolean isStarted(int action) {
    return status.get(action) == ActionStatus.STARTED;
  }

  public SortedSet<Integer> started() {
    return status.started();
  }

  TransitionRun with(ActionStatuses newStatus) {
    return new TransitionRun(graph, newStatus, end, reason);
  }

  /** Sets the outcome. The first outcome counts, except that a failure replaces an earlier one. */
  TransitionRun ending(TransitionOutcome outcome, String why) {
    boolean known = end.isPresent() && outcome != TransitionOutcome.FAILED;
    return known ? this : new TransitionRun(graph, status, Optional.of(outcome), why);
  }
}
