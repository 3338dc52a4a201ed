package io.systole.protocol.leadership;

import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.leadership.Part.Fact;
import java.util.Set;

/** Collects the facts that may let a partition begin a term. Spec: {@code Survivors!Facts}. */
final class MinorityPartitionAnalyzer {

  private final NodeList nodes;
  private final VoteRules rules;
  private final Votes votes;
  private final PartitionHistory memory;
  private final RoundFacts roundFacts;

  MinorityPartitionAnalyzer(NodeList nodes, LeadershipState state, RoundFacts roundFacts) {
    this.nodes = nodes;
    this.rules = nodes.rules();
    this.votes = state.ledger().intended();
    this.memory = state.part();
    this.roundFacts = roundFacts;
  }

  Part part() {
    // Use this replica's record of the last term only if no other member can have a newer one.
    boolean newest = roundFacts.present().size() == 1 || roundFacts.synchronised();
    return Part.of(roundFacts.present(), memory.last().filter(_ -> newest), this::holds);
  }

  Set<NodeName> absent() {
    return Sets.difference(rules.all(), roundFacts.present());
  }

  /** The absent nodes that might still be running. */
  Set<NodeName> unfenced() {
    return Sets.filter(absent(), node -> !isDown(node));
  }

  private boolean holds(Fact fact) {
    View view = roundFacts.view();
    return switch (fact) {
      case RUNS_RESOURCES -> view.quorate() || roundFacts.choices().ignoresQuorum();
      case HALF_OF_THE_VOTES -> rules.isHalf(votes, roundFacts.present());
      case MINORITY -> isMinority();
      case LOWERED_QUORUM ->
          view.quorate() && !nodes.handsOver() && !rules.isMajority(view.nodes());
      case IN_STEP -> memory.companions().containsAll(roundFacts.present());
      case ALL_DOWN -> unfenced().isEmpty();
      case FENCED -> absent().stream().anyMatch(roundFacts.peers().fenced()::contains);
      case CONFIRMED -> absent().stream().anyMatch(memory.confirmedOff()::contains);
      case NEEDS_NO_FENCING -> roundFacts.choices().needsNoFencing();
    };
  }

  /**
   * Whether the partition counts as a minority: it lacks quorum, or has under half of the votes. A
   * minority can have quorum, because the engine also counts nodes whose daemons are stopped. The
   * result is always false if a node of the partition has handed its vote to an absent node.
   */
  private boolean isMinority() {
    return rules.holdTheirOwn(votes, roundFacts.present())
        && (!roundFacts.view().quorate()
            || (nodes.handsOver() && !rules.isHalf(votes, roundFacts.present())));
  }

  private boolean isDown(NodeName node) {
    return roundFacts.peers().fenced().contains(node)
        || memory.confirmedOff().contains(node)
        || (!roundFacts.view().members().contains(node)
            && roundFacts.peers().expectedDown().contains(node));
  }
}
