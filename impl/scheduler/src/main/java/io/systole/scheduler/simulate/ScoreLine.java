package io.systole.scheduler.simulate;

import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.Map;

/** One line of the scores or capacities on which an assignment is based. */
sealed interface ScoreLine {

  String text();

  Element xml();

  /**
   * A resource's score on a node.
   *
   * @param step Pacemaker's name for the step of the assignment that recorded the score
   */
  record NodeScore(String step, String resource, String node, int score) implements ScoreLine {

    @Override
    public String text() {
      return step + ": " + resource + " allocation score on " + node + ": " + Score.text(score);
    }

    @Override
    public Element xml() {
      return Element.of(
          "node_weight",
          "function",
          step,
          "node",
          node,
          "score",
          Score.text(score),
          "id",
          resource);
    }
  }

  /** An instance's promotion score; {@code node} is empty if the instance does not run. */
  record PromotionScore(String resource, String node, int score) implements ScoreLine {

    @Override
    public String text() {
      String where = node.isEmpty() ? "(inactive)" : "on " + node;
      return resource + " promotion score " + where + ": " + Score.text(score);
    }

    @Override
    public Element xml() {
      Element.Builder xml = Element.builder("promotion_score").attribute("id", resource);
      if (!node.isEmpty()) {
        xml.attribute("node", node);
      }
      return xml.attribute("score", Score.text(score)).build();
    }
  }

  /**
   * The capacity of a node.
   *
   * @param stage {@code Original} or {@code Remaining}
   */
  record NodeCapacity(String stage, String node, Map<String, String> amounts) implements ScoreLine {

    @Override
    public String text() {
      return stage + ": " + node + " capacity:" + list(amounts);
    }

    @Override
    public Element xml() {
      return withAmounts(
          Element.builder("capacity").attributes("node", node, "comment", stage), amounts);
    }
  }

  /** The utilization of a resource on its assigned node. */
  record ResourceUtilization(String step, String resource, String node, Map<String, String> amounts)
      implements ScoreLine {

    @Override
    public String text() {
      return step + ": " + resource + " utilization on " + node + ":" + list(amounts);
    }

    @Override
    public Element xml() {
      Element.Builder xml =
          Element.builder("utilization")
              .attributes("resource", resource, "node", node, "function", step);
      return withAmounts(xml, amounts);
    }
  }

  private static String list(Map<String, String> amounts) {
    StringBuilder list = new StringBuilder();
    amounts.forEach((name, amount) -> list.append(' ').append(name).append('=').append(amount));
    return list.toString();
  }

  private static Element withAmounts(Element.Builder xml, Map<String, String> amounts) {
    amounts.forEach((name, amount) -> xml.child(Element.builder(name).text(amount).build()));
    return xml.build();
  }
}
