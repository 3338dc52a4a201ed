package io.systole.scheduler.why;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.xml.Element;

/**
 * The explanation of a plan's decision about a resource or a node.
 *
 * @param answer plain sentences, the most important first
 * @param tables the nodes' scores for each explained resource
 * @param elements the elements of the configuration that decided, without secrets
 */
public record Explanation(
    ImmutableList<String> answer, ImmutableList<Table> tables, ImmutableList<Element> elements) {

  /** The nodes' scores for one resource, the best node first. */
  public record Table(String resource, ImmutableList<Row> rows) {}

  /**
   * The score of one node.
   *
   * @param allowed false if a location constraint would have to allow the node, and none does
   * @param condition why nothing can run on the node, or the empty string
   * @param chosen whether the resource gets this node
   * @param contributions the parts of the score, in the order in which they were added
   */
  public record Row(
      String node,
      int total,
      boolean allowed,
      String condition,
      boolean chosen,
      ImmutableList<ScoreContribution> contributions) {}
}
