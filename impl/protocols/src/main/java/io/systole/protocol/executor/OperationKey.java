package io.systole.protocol.executor;

import io.systole.kernel.Task;
import java.util.Comparator;

/**
 * Which operation of a resource: what is done, and how often.
 *
 * @param name {@code start}, {@code monitor}, ...
 * @param intervalMillis between two runs; 0 for what is done once
 */
public record OperationKey(String name, long intervalMillis) implements Comparable<OperationKey> {

  private static final Comparator<OperationKey> ORDER =
      Comparator.comparing(OperationKey::name).thenComparingLong(OperationKey::intervalMillis);

  public OperationKey {
    if (intervalMillis < 0) {
      throw new IllegalArgumentException("an interval is not negative: " + intervalMillis);
    }
  }

  /** Returns the key of a non-recurring operation. */
  public static OperationKey once(String name) {
    return new OperationKey(name, 0);
  }

  public Task task() {
    return Task.of(name);
  }

  public boolean isRecurring() {
    return intervalMillis > 0;
  }

  /** Whether a resource is to be stopped by it. */
  public boolean isStop() {
    return task() == Task.STOP && !isRecurring();
  }

  /**
   * Whether the resource leaves the role that its recurring operations expect, so that these would
   * report a failure. A connection stays up, and watched, until the stop after its migration.
   */
  public boolean endsRecurring(boolean ofConnection) {
    return !isRecurring()
        && (task().takesDown()
            || task() == Task.PROMOTE
            || (task() == Task.MIGRATE_TO && !ofConnection));
  }

  /** Whether the resource runs with the parameters of this operation from now on. */
  public boolean isStart() {
    return task() == Task.START || task() == Task.MIGRATE_FROM;
  }

  /** Whether it gives new parameters to a resource that goes on running. */
  public boolean isReload() {
    return task().reloads();
  }

  /** Whether it looks at the resource before anything is known of it. */
  public boolean isProbe() {
    return task() == Task.MONITOR && !isRecurring();
  }

  /** Whether it is a probe or a recurring monitor. */
  boolean isMonitor() {
    return task() == Task.MONITOR;
  }

  /** Whether it is a notification, of which no history is kept. */
  public boolean isNotification() {
    return task() == Task.NOTIFY;
  }

  /** Whether a run that was cut short can be begun again: it changes nothing, or ends in a stop. */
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
