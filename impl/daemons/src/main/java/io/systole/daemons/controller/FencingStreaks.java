package io.systole.daemons.controller;

import io.systole.cib.Cib;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the fencings of each node since it has last worked, however long they take. A node has not
 * worked between two fencings if it has reported no result, or if the stop of a resource has failed
 * that never ran there meanwhile.
 */
final class FencingStreaks {

  private final Map<NodeName, Streak> streaks = new TreeMap<>();
  private Optional<Cib> cib = Optional.empty();

  /** The time since a node's last fencing. */
  private static final class Streak {
    final int length;
    final String finished;
    final Set<String> ran = new HashSet<>();
    Optional<Element> history;
    boolean worked;

    Streak(int length, String finished, Optional<Element> history) {
      this.length = length;
      this.finished = finished;
      this.history = history;
    }

    /** A fencing erases the history, so the last one before it decides. */
    void see(Element resources) {
      boolean stuck = false;
      for (Element resource : resources.children()) {
        for (OperationRecord result : OperationRecord.in(resource)) {
          if (showsActive(result)) {
            ran.add(resource.id());
          }
        }
        stuck |=
            !ran.contains(resource.id())
                && OperationRecord.in(resource).stream().anyMatch(FencingStreaks::isFailedStop);
      }
      worked = !stuck;
    }
  }

  void cibChanged(Cib changed) {
    cib = Optional.of(changed);
    streaks.forEach((node, streak) -> {
      Optional<Element> history = history(node);
      if (history.isEmpty()) {
        streak.ran.clear();
      } else if (!history.equals(streak.history)) {
        streak.see(history.get());
      }
      streak.history = history;
    });
  }

  /**
   * Counts a successful fencing that the cluster has requested.
   *
   * @param finished its time. Requests that one reset has answered have the same, and count once
   */
  void fenced(NodeName node, String finished) {
    Streak last = streaks.get(node);
    if (last == null || !last.finished.equals(finished)) {
      int length = last == null || last.worked ? 1 : last.length + 1;
      streaks.put(node, new Streak(length, finished, history(node)));
    }
  }

  int length(NodeName node) {
    Streak streak = streaks.get(node);
    return streak == null ? 0 : streak.length;
  }

  private Optional<Element> history(NodeName node) {
    return cib.flatMap(known -> known.nodeState(node))
        .flatMap(state -> state.at("lrm", "lrm_resources"));
  }

  private static boolean showsActive(OperationRecord result) {
    return result.isDone() && result.rc() == 0 && !result.operation().equals("stop");
  }

  private static boolean isFailedStop(OperationRecord result) {
    return result.operation().equals("stop") && !result.isPending() && !result.isAsExpected();
  }
}
