package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.Task;
import io.systole.protocol.streaks.Streaks;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.logging.Logger;

/** The shell of {@link Streaks}, which counts how often in a row each node was fenced. */
final class FencingStreakUpdater {

  private static final Streaks MACHINE = new Streaks();

  private final Logger log;

  /** Maps each fenced node to its history as last seen in the CIB, to detect changes. */
  private final Map<NodeName, Optional<Element>> histories = new TreeMap<>();

  private Streaks.State state = Streaks.State.INITIAL;
  private Optional<Cib> cib = Optional.empty();

  FencingStreakUpdater(Logger log) {
    this.log = log;
  }

  void cibChanged(Cib changed) {
    cib = Optional.of(changed);
    for (Map.Entry<NodeName, Optional<Element>> last : histories.entrySet()) {
      NodeName node = last.getKey();
      Optional<Element> history = history(node);
      if (!history.equals(last.setValue(history))) {
        step(
            history.isEmpty()
                ? new Streaks.HistoryErased(node)
                : new Streaks.HistoryChanged(
                    node,
                    resources(history.get(), FencingStreakUpdater::showsActive),
                    resources(history.get(), FencingStreakUpdater::isFailedStop)));
      }
    }
  }

  void fenced(NodeName node, String finished) {
    histories.put(node, history(node));
    step(new Streaks.Fenced(node, finished));
  }

  int length(NodeName node) {
    return state.length(node);
  }

  private void step(Streaks.Event event) {
    Step<Streaks.State, Streaks.Effect> step = MACHINE.step(state, event);
    state = step.state();
    for (Streaks.Effect effect : step.effects()) {
      switch (effect) {
        case Streaks.ReportStreak(NodeName node, int length) ->
            log.warning(
                node
                    + " was fenced "
                    + length
                    + " times in a row, and has not worked between them");
      }
    }
  }

  private static ImmutableSortedSet<String> resources(
      Element history, Predicate<OperationRecord> result) {
    return history.children().stream()
        .filter(resource -> OperationRecord.in(resource).stream().anyMatch(result))
        .map(Element::id)
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  private Optional<Element> history(NodeName node) {
    return cib.flatMap(known -> known.nodeState(node))
        .flatMap(one -> one.at("lrm", "lrm_resources"));
  }

  private static boolean showsActive(OperationRecord result) {
    return result.isDone() && result.rc() == 0 && result.task() != Task.STOP;
  }

  private static boolean isFailedStop(OperationRecord result) {
    return result.task() == Task.STOP && !result.isPending() && !result.isAsExpected();
  }
}
