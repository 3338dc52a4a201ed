package io.systole.scheduler.assignment;

import io.systole.cib.values.Score;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.List;

/** Records how scores change while nodes are assigned, so that a placement can be explained. */
final class ScoreChangeLog {

  private final List<Node> nodes;
  private final List<ScoreContribution> steps = new ArrayList<>();

  ScoreChangeLog(List<Node> nodes) {
    this.nodes = nodes;
  }

  List<ScoreContribution> steps() {
    return steps;
  }

  /** The number of recorded changes. Pass it to {@code backTo} to discard all later changes. */
  int mark() {
    return steps.size();
  }

  void backTo(int mark) {
    steps.subList(mark, steps.size()).clear();
  }

  void changed(Resource resource, Scores before, Scores after, String element, String words) {
    for (Node node : nodes) {
      int i = node.index();
      boolean same = before.has(i) == after.has(i) && before.get(i) == after.get(i);
      if (!same) {
        steps.add(new ScoreContribution(resource, node, change(before, after, i), element, words));
      }
    }
  }

  private static int change(Scores before, Scores after, int node) {
    int now = after.get(node);
    if (Math.abs(now) >= Score.INFINITY || !before.has(node)) {
      return now;
    }
    return Score.clamp((long) now - before.get(node));
  }
}
