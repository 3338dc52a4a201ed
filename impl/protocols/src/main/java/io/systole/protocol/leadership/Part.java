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
 * A partition without a majority, and the facts that may still let it begin a term.
 *
 * <p>Spec: {@code SurvivorsNode}. See docs/adr/0055.
 *
 * @param last the nodes and basis of the newest stored term; empty if that term had a majority
 */
public record Part(
    ImmutableSortedSet<NodeName> nodes, ImmutableSet<Fact> facts, Optional<Survivors> last) {

  /** The DC's knowledge of the partition and of the absent nodes. */
  public enum Fact {
    /** The partition has quorum, or ignores the loss of quorum. */
    RUNS_RESOURCES,
    /** The partition holds at least half of the votes, including those of all its own nodes. */
    HALF_OF_THE_VOTES,
    /** The partition is a minority, so the absent nodes may have newer CIB changes. */
    MINORITY,
    /** An administrator has given the partition quorum by lowering the expected votes. */
    LOWERED_QUORUM,
    /** Each member was in the last term that had a majority, and has stayed in the view since. */
    IN_STEP,
    /** Each absent node is fenced, is confirmed off, or has shut down cleanly. */
    ALL_DOWN,
    /** An absent node was fenced since it was last a member. */
    FENCED,
    /** An administrator has confirmed that an absent node is off. */
    CONFIRMED,
    /** Fencing is disabled, or the cluster option {@code changes-before-fencing} is set. */
    NEEDS_NO_FENCING
  }

  public static Part of(
      ImmutableSortedSet<NodeName> nodes, Optional<Survivors> last, Predicate<Fact> holds) {
    return new Part(
        nodes, Arrays.stream(Fact.values()).filter(holds).collect(toImmutableSet()), last);
  }

  /** The reason why the partition may begin a term without a majority; empty if it may not. */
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

  /** Whether the partition could begin a term once the absent nodes are fenced. */
  boolean awaitsFencing() {
    Part afterwards =
        of(nodes, last, fact -> has(fact) || fact == Fact.ALL_DOWN || fact == Fact.FENCED);
    return has(Fact.RUNS_RESOURCES) && !has(Fact.ALL_DOWN) && afterwards.basis().isPresent();
  }

  boolean has(Fact fact) {
    return facts.contains(fact);
  }

  /**
   * Whether the last term began for the given reason, and all its nodes are in this partition. The
   * same survivors may then begin another term, for example after a reboot.
   */
  private boolean continues(Basis basis) {
    return last.filter(term -> term.basis() == basis && nodes.containsAll(term.nodes()))
        .isPresent();
  }

  /**
   * Whether this partition is half of the cluster and has fenced the other half. The fenced half
   * cannot have newer CIB changes: to accept any, it would have had to fence this partition first.
   */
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
