package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Epoch;
import java.util.Optional;

/**
 * A step of the whole cluster, as {@code spec/cluster} has it.
 *
 * @param who a node, a daemon or a fencing operation
 * @param what a resource, a change or a status
 * @param changes in the configuration with which a term begins
 */
public record ClusterStep(
    Kind kind, String who, String what, Optional<Epoch> epoch, ImmutableSet<String> changes) {

  /** The events of {@code ClusterNode!Step}. */
  public enum Kind {
    START,
    STOP,
    CRASH,
    FENCE,
    BOOT,
    TERM,
    ACKNOWLEDGE,
    HEAR,
    FORGET,
    OBEY,
    TELL
  }

  static ClusterStep of(Kind kind, Object who, String what) {
    return new ClusterStep(kind, who.toString(), what, Optional.empty(), ImmutableSet.of());
  }

  ClusterStep in(Epoch its) {
    return new ClusterStep(kind, who, what, Optional.of(its), changes);
  }
}
