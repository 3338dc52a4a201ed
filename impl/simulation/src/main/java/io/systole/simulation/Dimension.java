package io.systole.simulation;

import java.util.List;

/** A property of a layout that is drawn by itself. A layout has one {@link Feature} of each. */
enum Dimension {
  /** The kind of node on which the resource runs at first. */
  SOURCE(400),
  COPIES(550),
  /** The kind of node to which it moves. */
  TARGET(500),
  MEMBERS(600),
  MIGRATION(350),
  /** Whether the machine of the source's guest migrates. */
  MACHINE(500),
  IDENTITY(750),
  SEQUENCE(750),
  NOTIFICATION(600),
  AGENT(600),
  LOAD(850),
  /** The {@code on-fail} of its monitors. */
  ON_FAIL(550),
  EXPIRY(750),
  DELAY(800),
  /** The {@code loss-policy} of its ticket. */
  TICKET(500),
  /** The {@code resource-discovery} of its locations. */
  DISCOVERY(700),
  /** The score of those locations. Only that of the bystander can be negative. */
  SCORE(600),
  /** The tie of a further resource to it. */
  DEPENDENT(600),
  /** In a crowd more resources move than a node handles at once. */
  NEIGHBOURS(920),
  WATCH(700),
  HISTORY(600),
  BYSTANDER(900),
  /** The cause of the work in a scenario. */
  WORK(550),
  /** The value of {@code start-failure-is-fatal}. */
  FAILED_START(600),
  /** Its {@code max-fail-ignore}, {@code max-fail-restart} and {@code fail-escalation}. */
  TOLERANCE(600);

  private final int usualPerMille;

  Dimension(int usualPerMille) {
    this.usualPerMille = usualPerMille;
  }

  /** The first one is the usual one. */
  List<Feature> features() {
    return Feature.ALL.stream().filter(one -> one.dimension() == this).toList();
  }

  /** The features in the order in which a draw tries them. */
  List<Feature> shuffled(Draws draws) {
    List<Feature> all = features();
    List<Feature> order = draws.shuffled(all.subList(1, all.size()));
    order.add(draws.chance(usualPerMille) ? 0 : order.size(), all.getFirst());
    return order;
  }
}
