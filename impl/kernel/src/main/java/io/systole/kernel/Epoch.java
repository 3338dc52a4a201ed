package io.systole.kernel;

import java.util.Comparator;

/**
 * Identifies a DC and one of its rounds. The CIB's term uses the same number, and every order
 * carries the epoch. A daemon refuses any epoch below the greatest that it has seen. So a DC that
 * was paused and replaced can do no harm.
 *
 * @param number greater than every number that the DC's quorum had seen; 0 is the lowest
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
