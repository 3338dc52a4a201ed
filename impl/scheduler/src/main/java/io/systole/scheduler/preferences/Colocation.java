package io.systole.scheduler.preferences;

import io.systole.cib.values.Score;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;

/**
 * A colocation: the node of {@code dependent} depends on the node of {@code primary}.
 *
 * @param attribute the node attribute that must be equal, {@code #uname} for the same node
 * @param influence whether the dependent's preferences can make a running {@code primary} move
 * @param explicit whether the administrator wrote the constraint
 */
public record Colocation(
    String id,
    Resource dependent,
    Resource primary,
    int score,
    Role dependentRole,
    Role primaryRole,
    String attribute,
    boolean influence,
    boolean explicit) {

  public boolean mandatory() {
    return score >= Score.INFINITY || score <= -Score.INFINITY;
  }

  public boolean byName() {
    return attribute.equals("#uname");
  }
}
