package io.systole.protocol.leadership;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.NodeName;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The members of a round that have no majority, and the basis on which they may begin a term.
 *
 * <p>Spec: {@code SurvivorsNode}. See docs/adr/0055.
 *
 * @param last the survivors of the newest term that these nodes have stored
 */
public record Part(
    ImmutableSortedSet<NodeName> nodes, ImmutableSet<Fact> facts, Optional<Survivors> last) {

  /** The DC's knowledge of the part and of the absent nodes. */
  public enum Fact {
    /** The part has quorum, or ignores its loss. */
    RUNS_RESOURCES,
    /** It holds half of the votes, and each member holds its own. */
    HALF_OF_THE_VOTES,
    /** Its configuration lets it run although it cannot prove that it has all changes. */
    MINORITY,
    /** An administrator has given it quorum by lowering the expected votes. */
    LOWERED_QUORUM,
    /** Its members were in the DC's last term of a majority, and in each view since. */
    IN_STEP,
    /** Each absent node is fenced, confirmed off, or has left in order. */
    ALL_DOWN,
    /** An absent node was fenced since it was last a member. */
    FENCED,
    /** An administrator has confirmed that an absent node is off. */
    CONFIRMED,
    /** Fencing is disabled, or changes do not wait for it. */
    NEEDS_NO_FENCING
  }

  public static Part of(
      ImmutableSortedSet<NodeName> nodes, Optional<Survivors> last, Predicate<Fact> holds) {
    return new Part(
        nodes, Arrays.stream(Fact.values()).filter(holds).collect(toImmutableSet()), last);
  }

  /** Empty if the part may begin no term. */
  public Optional<Basis> basis() {
    if (has(Fact.CONFIRMED) && has(Fact.ALL_DOWN)) {
      return Optional.of(Basis.TAKEOVER);
    }
    if (!has(Fact.RUNS_RESOURCES)) {
      return Optional.empty();
    }
    if (continues(Basis.FENCING) || isFencingHalf()) {
      return Optional.of(Basis.FENCING);
    }
    if (continues(Basis.TAKEOVER) || takesOver()) {
      return Optional.of(Basis.TAKEOVER);
    }
    return has(Fact.NEEDS_NO_FENCING) ? Optional.of(Basis.UNFENCED) : Optional.empty();
  }

  /** Whether a term begins when the absent nodes that may still run are fenced. */
  boolean awaitsFencing() {
    Part afterwards =
        of(nodes, last, fact -> has(fact) || fact == Fact.ALL_DOWN || fact == Fact.FENCED);
    return has(Fact.RUNS_RESOURCES) && !has(Fact.ALL_DOWN) && afterwards.basis().isPresent();
  }

  boolean has(Fact fact) {
    return facts.contains(fact);
  }

  /** Every later term of a majority would have reached one of these survivors. */
  private boolean continues(Basis basis) {
    return last.filter(term -> term.basis() == basis && nodes.containsAll(term.nodes()))
        .isPresent();
  }

  /** Only the other half could take changes, and it has to fence one of these nodes first. */
  private boolean isFencingHalf() {
    return has(Fact.HALF_OF_THE_VOTES)
        && has(Fact.IN_STEP)
        && has(Fact.FENCED)
        && has(Fact.ALL_DOWN);
  }

  private boolean takesOver() {
    boolean remains =
        last.filter(term -> term.basis() != Basis.UNFENCED && term.nodes().containsAll(nodes))
            .isPresent();
    return has(Fact.ALL_DOWN)
        && (has(Fact.LOWERED_QUORUM) || (has(Fact.MINORITY) && (has(Fact.IN_STEP) || remains)));
  }
}
