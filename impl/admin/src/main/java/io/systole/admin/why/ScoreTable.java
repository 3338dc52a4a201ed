package io.systole.admin.why;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.why.Explanation;
import java.util.Optional;

/**
 * How the nodes score for one primitive, the best first.
 *
 * @param name for people; an anonymous instance is named by its node
 */
public record ScoreTable(String resource, String name, ImmutableList<NodeScore> nodes) {

  /**
   * The score of one node. 1000000 stands for INFINITY.
   *
   * @param allowed whether the node was a candidate at all
   * @param obstacle why nothing can run there, such as "is in standby"
   * @param parts in the order in which they were added
   */
  public record NodeScore(
      String node,
      int total,
      boolean allowed,
      Optional<String> obstacle,
      boolean chosen,
      ImmutableList<Part> parts) {}

  /**
   * One addition to a score.
   *
   * @param element the id of the element of the configuration that causes it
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
