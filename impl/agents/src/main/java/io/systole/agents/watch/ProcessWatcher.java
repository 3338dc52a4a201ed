package io.systole.agents.watch;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.primitives.Ints;
import io.systole.agents.watch.BackgroundProcesses.Daemon;
import io.systole.agents.watch.ResourceWatcher.Listener;
import io.systole.posix.ProcessExitPoller;
import io.systole.posix.ProcessPriorities;
import io.systole.posix.ProcessStatus;
import io.systole.posix.Threads;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Reports when one of a resource's {@link BackgroundProcesses} exits. One thread reports each exit
 * once. The processes are looked up only when a watch begins, so later short-lived workers cause no
 * reports.
 */
final class ProcessWatcher {
  /** The watcher may use a quarter of the file descriptors. Agents need the rest. */
  private static final int DESCRIPTOR_SHARE = 4;

  private static final int MAX_PROCESSES = 16_384;

  /** Scanning /proc is costly. So a scan that took 10 ms is followed by a pause of 90 ms. */
  private static final int PAUSE_PER_SEARCH = 9;

  /**
   * The longest wait for an ended process to be reaped before its end is reported. Until it is
   * reaped, a monitor that uses {@code kill -0} would still find it.
   */
  private static final long REAPING_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int REAPING_LOOK_MILLIS = 2;

  private final OperationTimeSpans starts;
  private final Logger log;
  private final ProcessExitPoller<Watched> ends = new ProcessExitPoller<>();
  private final int mostProcesses = mostProcesses();
  private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();

  // Only the watcher's thread uses the following fields.
  private final Map<String, Listener> unsearched = new LinkedHashMap<>();
  private final ListMultimap<String, Watched> watched =
      MultimapBuilder.hashKeys().arrayListValues().build();
  private final Map<Watched, Long> unreapedSince = new LinkedHashMap<>();
  private long nextSearch = System.nanoTime();

  private record Watched(String resource, Daemon daemon, Listener listener) {}

  /** Starts the watcher's thread, which lasts as long as the process. */
  ProcessWatcher(OperationTimeSpans starts, Logger log) throws IOException {
    this.starts = starts;
    this.log = log;
    Threads.start("process-watcher", this::run);
  }

  private static int mostProcesses() throws IOException {
    Integer limit = Ints.tryParse(ProcessPriorities.own().openFiles());
    return Math.min(
        MAX_PROCESSES, Objects.requireNonNullElse(limit, Integer.MAX_VALUE) / DESCRIPTOR_SHARE);
  }

  void watch(String resource, Listener listener) {
    ask(() -> {
      forget(resource);
      unsearched.put(resource, listener);
    });
  }

  void unwatch(String resource) {
    ask(() -> forget(resource));
  }

  private void ask(Runnable request) {
    requests.add(request);
    ends.wake();
  }

  private void forget(String resource) {
    unsearched.remove(resource);
    for (Watched one : watched.removeAll(resource)) {
      ends.remove(one);
      unreapedSince.remove(one);
    }
  }

  private void run() {
    while (true) {
      ends.await(timeoutMillis()).forEach(one -> unreapedSince.put(one, System.nanoTime()));
      Iterables.consumingIterable(requests).forEach(Runnable::run);
      unreapedSince.entrySet().removeIf(end -> report(end.getKey(), end.getValue()));
      if (!unsearched.isEmpty() && System.nanoTime() - nextSearch >= 0) {
        search();
      }
    }
  }

  private int timeoutMillis() {
    if (!unreapedSince.isEmpty()) {
      return REAPING_LOOK_MILLIS;
    }
    long untilSearch = TimeUnit.NANOSECONDS.toMillis(nextSearch - System.nanoTime()) + 1;
    return unsearched.isEmpty() ? -1 : Math.clamp(untilSearch, 0, Integer.MAX_VALUE);
  }

  /** Reports an exit. Returns false instead while the process still waits to be reaped. */
  private boolean report(Watched one, long endedAt) {
    if (System.nanoTime() - endedAt < REAPING_NANOS && isListed(one.daemon())) {
      return false;
    }
    watched.remove(one.resource(), one);
    one.listener().ended(one.daemon() + " has ended");
    one.listener().watching(subject(one.resource()));
    return true;
  }

  private boolean isListed(Daemon daemon) {
    try {
      return ProcessStatus.of(daemon.pid())
          .filter(status -> status.startTicks() == daemon.startTicks())
          .isPresent();
    } catch (IOException e) {
      log.fine("the state of " + daemon + " is not known: " + e);
      return false;
    }
  }

  private void search() {
    long begun = System.nanoTime();
    try {
      BackgroundProcesses daemons = BackgroundProcesses.now();
      for (Map.Entry<String, Listener> one : unsearched.entrySet()) {
        add(daemons, one.getKey(), one.getValue());
        if (!watched.containsKey(one.getKey())) {
          // No process was found. Perhaps the resource has died since its last monitor.
          one.getValue().foundNothing();
        }
      }
    } catch (IOException e) {
      log.warning("processes are not watched, so a crash waits for the next monitor: " + e);
    }
    unsearched.forEach((resource, listener) -> listener.watching(subject(resource)));
    unsearched.clear();
    long ended = System.nanoTime();
    nextSearch = ended + PAUSE_PER_SEARCH * (ended - begun);
  }

  private void add(BackgroundProcesses daemons, String resource, Listener listener)
      throws IOException {
    for (Daemon daemon : daemons.of(resource, starts.of(resource))) {
      if (ends.size() >= mostProcesses) {
        throw new IOException("the limit of " + mostProcesses + " processes is reached");
      }
      Watched one = new Watched(resource, daemon, listener);
      if (!ends.add(one, daemon.pid(), daemon.startTicks())) {
        unreapedSince.put(one, System.nanoTime());
      }
      watched.put(resource, one);
    }
  }

  private String subject(String resource) {
    return watched.get(resource).stream()
        .map(one -> one.daemon().toString())
        .collect(Collectors.joining(", "));
  }
}
