package io.systole.scheduler.assignment;

import io.systole.scheduler.assignment.Assignment.ScoreLine;
import io.systole.scheduler.preferences.Scores;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Records the scores at each step. The many lines (per resource and node) are built on demand. */
final class ScoreLog {
  private final List<Node> nodes;
  private final boolean wanted;
  private final List<Supplier<Stream<ScoreLine>>> entries = new ArrayList<>();

  private final BitSet closed = new BitSet();

  ScoreLog(List<Node> nodes, boolean wanted) {
    this.nodes = nodes;
    this.wanted = wanted;
  }

  void add(ScoreLine line) {
    if (wanted) {
      entries.add(() -> Stream.of(line));
    }
  }

  void add(Assignment.Step step, Resource resource, Scores scores) {
    if (!wanted || (step == Assignment.Step.PRIMITIVE && closed.get(resource.index()))) {
      return;
    }
    Scores kept = scores.copy();
    entries.add(() ->
        nodes.stream()
            .filter(node -> kept.has(node.index()))
            .map(node -> new ScoreLine(step, resource.id(), node.name(), kept.get(node.index()))));
  }

  /** Ignores a group member's later scores, so that a repeated assignment is logged once. */
  void close(Resource member) {
    closed.set(member.index());
  }

  List<ScoreLine> lines() {
    return entries.stream().flatMap(Supplier::get).toList();
  }
}
