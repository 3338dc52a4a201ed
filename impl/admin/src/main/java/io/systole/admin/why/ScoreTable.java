package io.systole.admin.why;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.why.Explanation;
import java.util.Optional;

/**
 * The scores of the nodes for one primitive, the best first.
 *
 * @param name the displayed name; for an anonymous instance, such as "db on node1"
 */
public record ScoreTable(String resource, String name, ImmutableList<NodeScore> nodes) {

  /**
   * The score of one node. 1000000 stands for INFINITY.
   *
   * @param allowed whether the node was a candidate at all
   * @param obstacle why nothing can run on the node, such as "is in standby"
   * @param parts the contributions to the score, in the sequence in which they were added
   */
  public record NodeScore(
      String node,
      int total,
      boolean allowed,
      Optional<String> obstacle,
      boolean chosen,
      ImmutableList<Part> parts) {}

  /**
   * One contribution to a score.
   *
   * @param element the id of the configuration element that causes the contribution
   */
  public record Part(int score, Optional<String> element, String reason) {}

  static ScoreTable of(Explanation.Table table, String name) {
    return new ScoreTable(
        table.resource(),
        name,
        table.rows().stream().map(ScoreTable::of).collect(toImmutableList()));
  }

  private static NodeScore of(Explanation.Row row) {
    return new NodeScore(
        row.node(),
        row.total(),
        row.allowed(),
        given(row.condition()),
        row.chosen(),
        row.contributions().stream()
            .map(one -> new Part(one.score(), given(one.element()), one.reason()))
            .collect(toImmutableList()));
  }

  private static Optional<String> given(String text) {
    return Optional.of(text).filter(_ -> !text.isEmpty());
  }
}
