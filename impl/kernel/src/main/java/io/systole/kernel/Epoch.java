package io.systole.kernel;

import java.util.Comparator;

/**
 * Identifies a coordinator and one of its rounds. One number serves as the id of the join round, as
 * the term of the CIB and as the fencing token of every order. A daemon that has seen a greater
 * epoch refuses a lesser epoch, so a paused and replaced coordinator can do no harm.
 *
 * @param number greater than every number that the coordinator's quorum had seen; 0 is the lowest
 * @param coordinator the DC that opened the epoch; it distinguishes two epochs with one number
 */
public record Epoch(long number, NodeName coordinator) implements Comparable<Epoch> {

  private static final Comparator<Epoch> ORDER =
      Comparator.comparingLong(Epoch::number).thenComparing(Epoch::coordinator);

  public Epoch {
    if (number < 0) {
      throw new IllegalArgumentException("an epoch is not negative: " + number);
    }
  }

  @Override
  public int compareTo(Epoch other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return number + "@" + coordinator;
  }
}
