package io.systole.admin.change;

import io.systole.scheduler.state.ClusterState;
import java.util.Optional;
import java.util.function.Predicate;

/** A state that an action asks for. */
@FunctionalInterface
public interface Goal {

  /**
   * How a cluster at rest misses the goal, as in "web does not stop"; empty if it has reached it.
   */
  Optional<String> missed(ClusterState cluster);

  static Goal of(Predicate<ClusterState> reached, String otherwise) {
    return cluster -> reached.test(cluster) ? Optional.empty() : Optional.of(otherwise);
  }
}
