package io.systole.protocol.leadership;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.cib.ReasonForNoTerm.Awaits;
import java.util.Set;

/**
 * Explains why a DC may not begin a term, and what an administrator can do.
 *
 * @param holder the node that holds this node's vote
 * @param all the nodes of the cluster
 */
record TermRefusalExplainer(
    NodeName self, NodeName holder, RoundFacts roundFacts, Set<NodeName> all) {

  private static final String REFUSED = "the configuration can't be changed ";

  ReasonForNoTerm of(MinorityPartitionAnalyzer facts) {
    Part part = facts.part();
    if (part.awaitsFencing()) {
      return untilFenced(facts.unfenced());
    }
    boolean running = part.has(Part.Fact.RUNS_RESOURCES) || roundFacts.choices().freezes();
    Set<NodeName> absent = facts.absent();
    return new ReasonForNoTerm(
        REFUSED + cause(part, absent),
        absent.isEmpty()
            ? CibRefusal.NO_QUORUM.remedy()
            : "start Systole on " + names(absent) + "; or, " + unblock(absent),
        running ? Awaits.CONSENT : Awaits.NOTHING);
  }

  static ReasonForNoTerm ofDisks(Set<NodeName> nodes) {
    return new ReasonForNoTerm(
        REFUSED
            + "while the disk of "
            + names(nodes)
            + " does not store the CIB: too few nodes could keep a change",
        "repair that disk or free space on it, or start more nodes",
        Awaits.NOTHING);
  }

  private static ReasonForNoTerm untilFenced(Set<NodeName> nodes) {
    return new ReasonForNoTerm(
        REFUSED
            + "until "
            + names(nodes)
            + (nodes.size() == 1
                ? " is fenced, because it may still run on its own"
                : " are fenced, because they may still run on their own"),
        "correct a wrong fence device in one command, which is tried at once. In maintenance"
            + " mode, run 'systole fence "
            + nodes.iterator().next()
            + "'. Or, "
            + unblock(nodes),
        Awaits.FENCING);
  }

  private String cause(Part part, Set<NodeName> absent) {
    View view = roundFacts.view();
    if (absent.contains(holder)) {
      return (view.quorate() ? "yet: " : "without a quorum: ")
          + self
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
          part.nodes().size() == 1 ? self : "a running node", names(absent), names(absent));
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
