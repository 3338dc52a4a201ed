package io.systole.protocol.leadership;

import io.systole.cib.lineage.Basis;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.ReasonForNoTerm;
import java.util.Optional;

/**
 * Whether a round begins a term of the CIB, and which replicas store that term's changes.
 *
 * @param keepers the replicas that store the changes; if empty, any quorum of replicas is enough
 * @param obstacle the reason why the round begins no term; empty if a term begins
 */
public record TermDecision(Optional<Keepers> keepers, Optional<ReasonForNoTerm> obstacle) {

  /** Begins a term in which a change is acknowledged once any quorum of replicas has stored it. */
  public static final TermDecision OF_QUORUM = new TermDecision(Optional.empty(), Optional.empty());

  static TermDecision of(Keepers keepers) {
    return new TermDecision(Optional.of(keepers), Optional.empty());
  }

  public static TermDecision none(ReasonForNoTerm obstacle) {
    return new TermDecision(Optional.empty(), Optional.of(obstacle));
  }

  public boolean leads() {
    return obstacle.isEmpty();
  }

  /** The reason why a term begins without a majority; empty for any other decision. */
  public Optional<Basis> basis() {
    return keepers.flatMap(Keepers::basis);
  }

  /** Whether both decisions refuse a term, but wait for different events, such as a fencing. */
  boolean holdsOtherChangesThan(TermDecision other) {
    return obstacle.isPresent()
        && other.obstacle.filter(known -> known.awaits() != obstacle.get().awaits()).isPresent();
  }

  /** Whether a fencing or a changed option could still allow a term, or make the term safer. */
  boolean isProvisional() {
    return !leads() || basis().equals(Optional.of(Basis.UNFENCED));
  }
}
