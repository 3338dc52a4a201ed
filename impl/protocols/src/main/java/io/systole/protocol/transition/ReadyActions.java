package io.systole.protocol.transition;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionGraph;
import io.systole.kernel.NodeName;
import java.util.TreeMap;

/**
 * Finds the actions that can begin. Some actions end at once, which can unblock further actions. So
 * the search repeats until it finds nothing new.
 */
final class ReadyActions {

  private final TransitionGraph graph;
  private final TreeMap<NodeName, Integer> migrating = new TreeMap<>();
  private final ImmutableList.Builder<GraphAction> fired = ImmutableList.builder();
  private final boolean ending;
  private ActionStatuses status;

  ReadyActions(TransitionRun run) {
    this.graph = run.graph();
    this.ending = run.end().isPresent();
    this.status = run.status();
    if (graph.migrationLimit() >= 0) {
      status.started().forEach(id -> graph.action(id).ifPresent(this::count));
    }
  }

  ImmutableList<GraphAction> fire() {
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int place = next(0); place < graph.synapses().size(); place = next(place + 1)) {
        GraphAction action = graph.synapses().get(place).action();
        if (action.endsAtOnce() || withinMigrationLimit(action)) {
          fired.add(action);
          status = status.begun(action);
          count(action);
          changed = true;
        }
      }
    }
    return fired.build();
  }

  ActionStatuses status() {
    return status;
  }

  /** Returns the position of the next startable action, or the graph's size if none is left. */
  private int next(int from) {
    int first = graph.synapses().size();
    for (ActionStatuses.Lane lane : ActionStatuses.Lane.values()) {
      if ((!ending || lane.reports()) && (lane.endsAtOnce() || withinBatchLimit())) {
        first = Math.min(first, status.nextReady(lane, from).orElse(first));
      }
    }
    return first;
  }

  private boolean withinBatchLimit() {
    return graph.batchLimit() == 0 || status.started().size() < graph.batchLimit();
  }

  private boolean withinMigrationLimit(GraphAction action) {
    return graph.migrationLimit() < 0
        || !action.migrates()
        || action
            .node()
            .filter(node -> migrating.getOrDefault(node, 0) >= graph.migrationLimit())
            .isEmpty();
  }

  private void count(GraphAction action) {
    if (action.migrates() && !action.endsAtOnce()) {
      action.node().ifPresent(node -> migrating.merge(node, 1, Integer::sum));
    }
  }
}
