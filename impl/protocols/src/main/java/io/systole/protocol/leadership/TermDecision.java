package io.systole.protocol.leadership;

import io.systole.cib.lineage.Basis;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.Obstacle;
import java.util.Optional;

/**
 * Whether a round begins a term of the CIB, and which replicas count in that term.
 *
 * @param keepers the replicas that count in the term; if empty, any quorum of the view does
 * @param obstacle present if the round begins no term
 */
public record TermDecision(Optional<Keepers> keepers, Optional<Obstacle> obstacle) {

  /** A term of any quorum of the view. */
  public static final TermDecision OF_QUORUM = new TermDecision(Optional.empty(), Optional.empty());

  static TermDecision of(Keepers keepers) {
    return new TermDecision(Optional.of(keepers), Optional.empty());
  }

  /** The round begins no term. */
  public static TermDecision none(Obstacle obstacle) {
    return new TermDecision(Optional.empty(), Optional.of(obstacle));
  }

  public boolean leads() {
    return obstacle.isEmpty();
  }

  /** Present for a term without a majority. */
  public Optional<Basis> basis() {
    return keepers.flatMap(Keepers::basis);
  }

  /** Whether both decisions refuse a term, but let different kinds of changes wait for one. */
  boolean holdsOtherChangesThan(TermDecision other) {
    return obstacle.isPresent()
        && other.obstacle.filter(known -> known.awaits() != obstacle.get().awaits()).isPresent();
  }

  /**
   * Whether a fencing, a confirmation or an option can lead to another decision in the same view.
   */
  boolean isProvisional() {
    return !leads() || basis().equals(Optional.of(Basis.UNFENCED));
  }
}
