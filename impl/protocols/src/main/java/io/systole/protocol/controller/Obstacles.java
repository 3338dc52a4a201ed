package io.systole.protocol.controller;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.Obstacle;
import io.systole.protocol.cib.Obstacle.Awaits;
import java.util.Set;

/** Explains why a DC may begin no term, and what an administrator can do. */
final class Obstacles {

  private static final String REFUSED = "the configuration can't be changed ";

  private Obstacles() {}

  /** The obstacle of a part that has no basis for a term. */
  static Obstacle of(StepContext step, View view, PartFacts facts) {
    Part part = facts.part();
    if (part.awaitsFencing()) {
      return untilFenced(facts.unfenced());
    }
    boolean running =
        part.has(Part.Fact.RUNS_RESOURCES)
            || step.state()
                .daemons()
                .options()
                .choice(ClusterOption.NO_QUORUM_POLICY)
                .equals("freeze");
    Set<NodeName> absent = facts.absent();
    return new Obstacle(
        REFUSED + cause(step, view, part, absent),
        absent.isEmpty()
            ? CibRefusal.NO_QUORUM.remedy()
            : "start Systole on " + names(absent) + "; or, " + unblock(absent),
        running ? Awaits.CONSENT : Awaits.NOTHING);
  }

  /** The obstacle of a round whose term would need a disk of {@code nodes}. */
  static Obstacle ofDisks(Set<NodeName> nodes) {
    return new Obstacle(
        REFUSED
            + "while the disk of "
            + names(nodes)
            + " does not store the CIB: too few nodes could keep a change",
        "repair that disk or free space on it, or start more nodes",
        Awaits.NOTHING);
  }

  private static Obstacle untilFenced(Set<NodeName> nodes) {
    return new Obstacle(
        REFUSED
            + "until "
            + names(nodes)
            + (nodes.size() == 1
                ? " is fenced, because it may still run on its own"
                : " are fenced, because they may still run on their own"),
        "correct a wrong fence device in one command, which is tried at once. In maintenance"
            + " mode, run 'stonith_admin --reboot "
            + nodes.iterator().next()
            + "'. Or, "
            + unblock(nodes),
        Awaits.FENCING);
  }

  private static String cause(StepContext step, View view, Part part, Set<NodeName> absent) {
    ImmutableSortedSet<NodeName> all = VoteHandover.rules(step).all();
    NodeName holder = step.state().leadership().ledger().intended().holder(step.self(), all);
    if (absent.contains(holder)) {
      return (view.quorate() ? "yet: " : "without a quorum: ")
          + step.self()
          + " has left the cluster before "
          + holder
          + ", which may have a newer configuration";
    }
    if (!part.has(Part.Fact.RUNS_RESOURCES)) {
      return "without a quorum";
    }
    if (!view.nodes().containsAll(absent) && !part.has(Part.Fact.IN_STEP)) {
      return lenientFormat(
          "yet: %s has not met %s since its own start, and %s may have a newer configuration",
          part.nodes().size() == 1 ? step.self() : "a running node", names(absent), names(absent));
    }
    if (!view.nodes().containsAll(absent) && all.size() == 2) {
      return "now: " + names(absent) + " has left without handing its vote over";
    }
    return "while Systole does not run on "
        + names(absent)
        + ": the running nodes are too few to be sure that they have the newest configuration and"
        + " can keep it";
  }

  private static String unblock(Set<NodeName> nodes) {
    return lenientFormat(
        "if %s %s certainly off, run 'systole cluster unblock'",
        names(nodes), nodes.size() == 1 ? "is" : "are");
  }

  private static String names(Set<NodeName> nodes) {
    return Joiner.on(", ").join(nodes);
  }
}
