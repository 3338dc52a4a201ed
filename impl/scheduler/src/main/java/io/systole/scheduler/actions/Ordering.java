package io.systole.scheduler.actions;

import io.systole.kernel.Task;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import org.jspecify.annotations.Nullable;

/**
 * An ordering between two actions. Each end may also be all actions of a resource for one task.
 *
 * @param flags the relations as a set of bits, see {@link #bits}
 */
public record Ordering(End first, End then, int flags) {

  /** One end of an ordering: either an action, or a resource and the name of its operation. */
  public record End(
      @Nullable Resource resource, String operation, long interval, @Nullable Action action) {

    public static End of(Resource resource, Task task) {
      return of(resource, task.word(), 0);
    }

    public static End of(Resource resource, String operation, long interval) {
      return new End(resource, operation, interval, null);
    }

    public static End of(Action action) {
      return new End(action.resource, action.operation(), action.interval, action);
    }

    /** Returns an end that matches only this action, and no other action of the same resource. */
    public static End only(Action action) {
      return new End(null, action.operation(), action.interval, action);
    }

    public Task task() {
      return Task.of(operation);
    }
  }

  public Ordering without(OrderingRelation relation) {
    return new Ordering(first, then, flags & ~relation.bit());
  }

  public static int bits(OrderingRelation... relations) {
    int bits = 0;
    for (OrderingRelation relation : relations) {
      bits |= relation.bit();
    }
    return bits;
  }

  public static int bits(Iterable<OrderingRelation> relations) {
    int bits = 0;
    for (OrderingRelation relation : relations) {
      bits |= relation.bit();
    }
    return bits;
  }

  public static boolean has(int bits, OrderingRelation relation) {
    return (bits & relation.bit()) != 0;
  }
}
