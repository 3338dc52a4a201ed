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
 * @param status of the actions that have begun
 * @param end how it will end, once it was aborted or an action failed
 * @param reason in words, if there is an {@code end}
 */
public record TransitionRun(
    TransitionGraph graph, ActionStatuses status, Optional<TransitionOutcome> end, String reason) {

  static TransitionRun of(TransitionGraph graph) {
    return new TransitionRun(graph, ActionStatuses.of(graph), Optional.empty(), "");
  }

  /** A run in which the actions have come so far, as a trace reports it. */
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

  /** How many actions have that status. */
  public int count(ActionStatus wanted) {
    return Collections.frequency(status.values(), wanted);
  }

  /** Whether this action has begun and not ended. */
  public boolean isStarted(int action) {
    return status.get(action) == ActionStatus.STARTED;
  }

  /** The actions that have begun and not ended. */
  public SortedSet<Integer> started() {
    return status.started();
  }

  TransitionRun with(ActionStatuses newStatus) {
    return new TransitionRun(graph, newStatus, end, reason);
  }

  /** The first reason to end counts, except that a failure overrides an abort. */
  TransitionRun ending(TransitionOutcome outcome, String why) {
    boolean known = end.isPresent() && outcome != TransitionOutcome.FAILED;
    return known ? this : new TransitionRun(graph, status, Optional.of(outcome), why);
  }
}
