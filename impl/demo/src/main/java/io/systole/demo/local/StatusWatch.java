package io.systole.demo.local;

import io.systole.admin.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Keeps the latest status of a cluster, and lets callers wait for a status. Thread-safe. */
public class StatusWatch {

  /** A caller's wait for a status. {@code seen} completes with the time when that status came. */
  private record Wait(Predicate<ClusterStatus> wanted, CompletableFuture<Long> seen) {

    boolean isOver(ClusterStatus status) {
      if (!seen.isDone() && wanted.test(status)) {
        seen.complete(System.nanoTime());
      }
      return seen.isDone();
    }
  }

  private final List<Wait> waits = new ArrayList<>();
  private Optional<ClusterStatus> latest = Optional.empty();

  /** Records the current status, and wakes the callers that wait for such a status. */
  public synchronized void update(ClusterStatus status) {
    latest = Optional.of(status);
    waits.removeIf(wait -> wait.isOver(status));
  }

  public synchronized Optional<ClusterStatus> latest() {
    return latest;
  }

  /**
   * Waits in the background until the status matches {@code wanted}.
   *
   * @return the time of the first match, as {@link System#nanoTime()}; cancel it to end the wait
   */
  public synchronized CompletableFuture<Long> first(Predicate<ClusterStatus> wanted) {
    Wait wait = new Wait(wanted, new CompletableFuture<>());
    if (latest.filter(wait::isOver).isEmpty()) {
      waits.add(wait);
    }
    return wait.seen();
  }
}
