package io.systole.daemons.runtime;

import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The configuration of a process. Its nodes, votes and timeouts follow {@code corosync.conf},
 * because Corosync can reload that file without announcing a new view. All other settings keep
 * their values from the start. Safe to use from any thread.
 */
public final class CurrentConfiguration implements AutoCloseable {

  /** How often {@code corosync.conf} is polled, since the kernel does not report every change. */
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** How long {@code corosync.conf} must stay unchanged before it counts as fully written. */
  private static final Duration WRITING = Duration.ofMillis(50);

  private static final Logger LOG = Logger.getLogger(CurrentConfiguration.class.getName());

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile NodeConfiguration current;
  private volatile Optional<Thread> follower = Optional.empty();

  public CurrentConfiguration(NodeConfiguration atStart) {
    this.current = atStart;
  }

  public NodeConfiguration get() {
    return current;
  }

  /** Runs {@code listener} after each change of {@code corosync.conf}, on the reading thread. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Watches {@code corosync.conf} until {@link #close}. The embedded engine has no such file. */
  public void follow() {
    follow(INTERVAL, WRITING);
  }

  void follow(Duration interval, Duration writing) {
    follower =
        current
            .engine()
            .file()
            .map(file ->
                Thread.ofPlatform()
                    .daemon()
                    .name("node-list")
                    .start(() -> watch(file, interval, writing)));
  }

  /** Reads {@code corosync.conf} at once. Blocks. */
  public void reread() {
    if (takeFile()) {
      listeners.forEach(Runnable::run);
    }
  }

  @Override
  public void close() {
    closed.countDown();
    follower.ifPresent(Thread::interrupt);
  }

  private synchronized boolean takeFile() {
    NodeConfiguration before = current;
    try {
      current = before.withPresentEngine();
    } catch (ConfigurationException e) {
      // Keep the previous node list, as Corosync does. The file may be invalid during an edit.
      LOG.log(Level.FINE, "the list of nodes stays as it is", e);
    }
    return !current.engine().equals(before.engine());
  }

  private void watch(Path file, Duration interval, Duration writing) {
    try {
      followEvents(file, interval, writing);
      while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
        reread();
      }
    } catch (InterruptedException e) {
      LOG.fine("the watch of " + file + " ends");
    }
  }

  /** Watches the file's folder, since editors replace the file. Returns only if watching fails. */
  private void followEvents(Path file, Duration interval, Duration writing)
      throws InterruptedException {
    try (WatchService events = file.getFileSystem().newWatchService()) {
      WatchKey folder =
          Objects.requireNonNull(file.getParent())
              .register(
                  events,
                  StandardWatchEventKinds.ENTRY_CREATE,
                  StandardWatchEventKinds.ENTRY_MODIFY);
      while (true) {
        reread();
        WatchKey written = events.poll(interval.toMillis(), TimeUnit.MILLISECONDS);
        for (long left = interval.dividedBy(writing); written != null; left--) {
          var _ = folder.pollEvents();
          boolean _ = folder.reset();
          written = left == 0 ? null : events.poll(writing.toMillis(), TimeUnit.MILLISECONDS);
        }
      }
    } catch (IOException e) {
      LOG.warning(
          "a change of "
              + file
              + " takes up to "
              + interval.toSeconds()
              + " s, since it can't be watched: "
              + e);
    }
  }
}
