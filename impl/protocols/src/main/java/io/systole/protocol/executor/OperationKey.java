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
   * Whether recurring operations must be cancelled before this operation, because it changes the
   * resource's role and they would then fail. The exception is {@code migrate_to} of a remote
   * connection, which is monitored until it is stopped.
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

  /** Whether an interrupted run can safely be repeated: it changes nothing, or is a stop. */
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
