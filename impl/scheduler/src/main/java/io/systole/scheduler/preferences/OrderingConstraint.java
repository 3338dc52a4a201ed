package io.systole.scheduler.preferences;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/** An ordering of two actions, with the relations by which each action affects the other. */
public record OrderingConstraint(
    String id, End first, End then, ImmutableSet<OrderingRelation> relations) {

  /**
   * One side of an ordering: a task of a resource, or a named pseudo action.
   *
   * @param resource the resource; null for a pseudo action
   * @param needed for a pseudo action: how many of its inputs must be runnable
   */
  public record End(@Nullable Resource resource, String operation, int needed) {

    public static End of(Resource resource, String operation) {
      return new End(resource, operation, 0);
    }

    public static End point(String name, int needed) {
      return new End(null, name, needed);
    }

    public Task task() {
      return Task.of(operation);
    }
  }
}
