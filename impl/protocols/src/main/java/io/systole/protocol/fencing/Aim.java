package io.systole.protocol.fencing;

import io.systole.kernel.NodeName;
import java.util.Comparator;

/**
 * The target and action of a fencing operation. One execution can serve concurrent requests that
 * have both in common.
 */
public record Aim(NodeName target, FencingAction action) implements Comparable<Aim> {

  private static final Comparator<Aim> ORDER =
      Comparator.comparing(Aim::target).thenComparing(Aim::action);

  @Override
  public int compareTo(Aim other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return action.word() + " of " + target;
  }
}
