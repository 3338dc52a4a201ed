package io.systole.daemons.cib;

import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.protocol.cib.CibEvent;
import java.time.Duration;
import java.util.Optional;

/** Times the writes of the CIB, and tracks the disk's fault. Only the event loop may use this. */
final class CibWriteMonitor implements AutoCloseable {
  /** How long a write may take before the cluster goes on without this node's replica. */
  static final Duration STORE_LIMIT = Duration.ofSeconds(10);

  /**
   * The time limit for a CIB write if the write before it took longer than {@code STORE_LIMIT}. A
   * term begins only when enough nodes have written the CIB in time. With only the short limit, a
   * cluster whose disks are all slow could never begin a term.
   */
  static final Duration SLOW_STORE_LIMIT = Duration.ofSeconds(30);

  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final String HANGS = "its disk does not store the CIB in time";

  private final RoleContext context;
  private final Runnable changed;
  private Optional<EventLoop.Timer> timer = Optional.empty();
  private Optional<String> fault = Optional.empty();
  private boolean slow;
  private boolean overdue;
  private boolean retryPlanned;

  CibWriteMonitor(RoleContext context, Runnable changed) {
    this.context = context;
    this.changed = changed;
  }

  boolean isOverdue() {
    return overdue;
  }

  /** The disk's first failure or timeout since the last successful write. */
  Optional<String> fault() {
    return fault;
  }

  void begun() {
    boolean wasSlow = slow;
    slow = false;
    after(
        STORE_LIMIT,
        () -> {
          slow = true;
          if (wasSlow) {
            after(SLOW_STORE_LIMIT.minus(STORE_LIMIT), this::expired);
          } else {
            expired();
          }
        });
  }

  void ended(CibEvent result) {
    close();
    overdue = false;
    Optional<String> before = fault;
    fault =
        result instanceof CibEvent.StoringFailed(String reason)
            ? fault.or(() -> Optional.of("its disk fails: " + reason))
            : Optional.empty();
    if (!fault.equals(before)) {
      changed.run();
    }
  }

  /** Schedules a retry. Failed writes share one retry, so that retries do not pile up. */
  void retryLater(Runnable retry) {
    if (!retryPlanned) {
      retryPlanned = true;
      context
          .loop()
          .after(
              RETRY,
              "retry of storing",
              () -> {
                retryPlanned = false;
                retry.run();
              });
    }
  }

  @Override
  public void close() {
    timer.ifPresent(EventLoop.Timer::cancel);
    timer = Optional.empty();
  }

  private void after(Duration delay, Runnable handler) {
    timer = Optional.of(context.loop().after(delay, "limit of storing", handler));
  }

  private void expired() {
    overdue = true;
    fault = fault.or(() -> Optional.of(HANGS));
    changed.run();
    context
        .log()
        .severe(
            "the disk does not store the CIB in time; the cluster goes on without this copy;"
                + " check the disk");
  }
}
