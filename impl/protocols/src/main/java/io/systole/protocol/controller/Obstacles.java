package io.systole.protocol.controller;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.Obstacle;
import java.util.Set;

/** Explains why a DC may begin no term, and what an administrator can do. */
final class Obstacles {

  private static final String REFUSED = "the configuration can't be changed ";

  private Obstacles() {}

  /** The obstacle of a round of {@code present} that {@link LeadershipRules} does not let lead. */
  static Obstacle of(StepContext step, View view, Set<NodeName> present) {
    VoteRules rules = VoteHandover.rules(step);
    Votes votes = step.state().leadership().ledger().intended();
    NodeName holder = votes.holder(step.self(), rules.all());
    Set<NodeName> absent = Sets.difference(rules.all(), present);
    if (absent.contains(holder)) {
      return new Obstacle(
          REFUSED
              + (view.quorate() ? "yet: " : "without a quorum: ")
              + step.self()
              + " has left the cluster before "
              + holder
              + ", which may have a newer configuration",
          startOrRemove(ImmutableSortedSet.of(holder)),
          false);
    }
    if (!view.quorate()) {
      return new Obstacle(CibRefusal.NO_QUORUM.reason(), CibRefusal.NO_QUORUM.remedy(), false);
    }
    if (rules.all().size() == 2 && absent.size() == 1 && !view.nodes().containsAll(absent)) {
      return ofTwo(step, absent.iterator().next());
    }
    return new Obstacle(
        REFUSED
            + "while Systole does not run on "
            + Joiner.on(", ").join(absent)
            + ": the engine has quorum, but the running nodes are too few to be sure that they"
            + " have the newest configuration and can keep it",
        startOrRemove(absent),
        false);
  }

  /** The obstacle of a round whose term would need a disk of {@code nodes}. */
  static Obstacle ofDisks(Set<NodeName> nodes) {
    String names = Joiner.on(", ").join(nodes);
    return new Obstacle(
        REFUSED
            + "while the disk of "
            + names
            + " does not store the CIB: too few nodes could keep a change",
        "repair that disk or free space on it, or start more nodes",
        false);
  }

  private static Obstacle ofTwo(StepContext step, NodeName other) {
    if (!step.state().leadership().inStep()) {
      return new Obstacle(
          REFUSED
              + "yet: "
              + step.self()
              + " has not met "
              + other
              + " since its own start, and "
              + other
              + " may have a newer configuration",
          startOrRemove(ImmutableSortedSet.of(other)),
          false);
    }
    LocalDaemons daemons = step.state().daemons();
    String confirm =
        "if " + other + " is certainly off, run 'stonith_admin --confirm " + other + "'";
    if (NodeStates.isExpectedDown(daemons.cib(), other)) {
      return new Obstacle(
          REFUSED + "now: " + other + " has left without handing its vote over",
          "start " + other + "; or, " + confirm,
          false);
    }
    String lost = REFUSED + "until " + other + " is fenced, because it may still run on its own";
    return daemons.options().flag(ClusterOption.FENCING_ENABLED)
        ? new Obstacle(
            lost,
            "correct a wrong fence device in one command, which is tried at once. In maintenance"
                + " mode, run 'stonith_admin --reboot "
                + other
                + "'. Or, "
                + confirm,
            true)
        : new Obstacle(
            lost + ", and fencing is disabled", "start " + other + "; or, " + confirm, false);
  }

  private static String startOrRemove(Set<NodeName> nodes) {
    return "start Systole on "
        + Joiner.on(", ").join(nodes)
        + ". Remove a node that is lost for good from the engine's list of nodes, and restart"
        + " Systole; changes that only that node had are then lost";
  }
}
