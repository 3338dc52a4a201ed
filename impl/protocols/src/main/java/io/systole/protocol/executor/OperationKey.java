package io.systole.protocol.executor;

import io.systole.kernel.Task;
import java.util.Comparator;

/**
 * Identifies an operation of a resource by its task and interval.
 *
 * @param name the task, such as {@code start} or {@code monitor}
 * @param intervalMillis the time between two runs; 0 for a non-recurring operation
 */
public record OperationKey(String name, long intervalMillis) implements Comparable<OperationKey> {

  private static final Comparator<OperationKey> ORDER =
      Comparator.comparing(OperationKey::name).thenComparingLong(OperationKey::intervalMillis);

  public OperationKey {
    if (intervalMillis < 0) {
      throw new IllegalArgumentException("an interval is not negative: " + intervalMillis);
    }
  }

  public static OperationKey once(String name) {
    return new OperationKey(name, 0);
  }

  public Task task() {
    return Task.of(name);
  }

  public boolean isRecurring() {
    return intervalMillis > 0;
  }

  public boolean isStop() {
    return task() == Task.STOP && !isRecurring();
  }

  /**
   * Whether the resource's recurring operations must be cancelled before this operation. They would
   * fail once the resource changes its role or leaves the node. A remote connection keeps its
   * monitor during {@code migrate_to}, until the stop.
   */
  public boolean endsRecurring(boolean ofConnection) {
    return !isRecurring()
        && (task().takesDown()
            || task() == Task.PROMOTE
            || (task() == Task.MIGRATE_TO && !ofConnection));
  }

  /** Whether this operation starts the resource here: a start or {@code migrate_from}. */
  public boolean isStart() {
    return task() == Task.START || task() == Task.MIGRATE_FROM;
  }

  /** Whether the operation gives new parameters to a resource that keeps running. */
  public boolean isReload() {
    return task().reloads();
  }

  public boolean isProbe() {
    return task() == Task.MONITOR && !isRecurring();
  }

  boolean isMonitor() {
    return task() == Task.MONITOR;
  }

  /** Whether the operation is a notification, which enters no history. */
  public boolean isNotification() {
    return task() == Task.NOTIFY;
  }

  /** Whether an interrupted run can safely be repeated, as a monitor or a stop can. */
  public boolean canBeRepeated() {
    return isRecurring() || task() == Task.MONITOR || task() == Task.STOP;
  }

  @Override
  public int compareTo(OperationKey other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return name + "_" + intervalMillis;
  }
}
