package io.systole.agents.watch;

import io.systole.agents.systemd.Systemd;
import io.systole.agents.systemd.SystemdException;
import io.systole.agents.watch.ResourceWatcher.Listener;
import io.systole.posix.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

/** Detects the end of systemd units by listening to D-Bus, with one connection and thread. */
final class UnitWatcher {
  private static final long RECONNECT_SECONDS = 2;

  private final Path bus;
  private final Logger log;
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

  // Only the watcher's thread uses the following fields.
  private final Map<String, Watched> watched = new HashMap<>();
  private Optional<Systemd> connection = Optional.empty();
  private boolean away;
  private long retryAtNanos;

  private static final class Watched {
    final String unit;
    final Listener listener;
    String path = "";

    /** Prevents a second report of the unit's end when systemd signals the same state again. */
    boolean ended;

    /** The last description of the unit sent to the listener, kept to avoid duplicates. */
    Optional<String> reported = Optional.empty();

    Watched(String unit, Listener listener) {
      this.unit = unit;
      this.listener = listener;
    }

    void watching(String subject) {
      if (!reported.equals(Optional.of(subject))) {
        reported = Optional.of(subject);
        listener.watching(subject);
      }
    }

    void update(boolean endedNow) {
      if (endedNow && !ended) {
        listener.ended("unit " + unit + " has ended");
      }
      ended = endedNow;
    }
  }

  /** Starts the watcher's thread, which lasts as long as the process. */
  UnitWatcher(Path bus, Logger log) throws IOException {
    this.bus = bus;
    this.log = log;
    Threads.start("unit-watcher", this::run);
  }

  void watch(String resource, String unit, Listener listener) {
    tasks.add(() -> {
      watched.put(resource, new Watched(unit, listener));
      if (!away) {
        attach();
      }
    });
  }

  void unwatch(String resource) {
    tasks.add(() -> {
      watched.remove(resource);
      if (watched.isEmpty()) {
        disconnect();
      }
    });
  }

  private void run() {
    while (true) {
      try {
        next().run();
      } catch (InterruptedException e) {
        lost("the watch was interrupted");
      }
    }
  }

  private Runnable next() throws InterruptedException {
    if (!away) {
      return tasks.take();
    }
    long left = retryAtNanos - System.nanoTime();
    Runnable task = left > 0 ? tasks.poll(left, TimeUnit.NANOSECONDS) : null;
    return Objects.requireNonNullElse(task, (Runnable) this::attach);
  }

  private void attach() {
    try {
      for (Watched one : watched.values()) {
        if (one.path.isEmpty()) {
          Systemd systemd = connected();
          one.path = systemd.path(one.unit);
          one.update(systemd.hasEnded(one.unit));
          one.watching("unit " + one.unit);
        }
      }
      away = false;
    } catch (SystemdException e) {
      lost(String.valueOf(e.getMessage()));
    }
  }

  private Systemd connected() throws SystemdException {
    if (connection.isEmpty()) {
      Systemd systemd = Systemd.connect(bus, () -> false);
      connection = Optional.of(systemd);
      systemd.listen(
          news -> inTurn(systemd, () -> received(systemd, news)),
          () -> inTurn(systemd, () -> lost("D-Bus was lost")));
    }
    return connection.orElseThrow();
  }

  private void inTurn(Systemd from, Runnable work) {
    tasks.add(() -> {
      if (connection.equals(Optional.of(from))) {
        work.run();
      }
    });
  }

  private void received(Systemd systemd, Systemd.News news) {
    try {
      for (Watched one : watched.values()) {
        if (one.path.equals(news.path()) && one.ended != news.ended() && systemd.hasSent(news)) {
          one.update(news.ended());
        }
      }
    } catch (SystemdException e) {
      lost(String.valueOf(e.getMessage()));
    }
  }

  private void lost(String why) {
    if (!away) {
      log.warning("units are not watched until systemd is reached again: " + why);
    }
    away = true;
    retryAtNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(RECONNECT_SECONDS);
    disconnect();
    for (Watched one : watched.values()) {
      one.path = "";
      one.watching("");
    }
  }

  private void disconnect() {
    connection.ifPresent(Systemd::close);
    connection = Optional.empty();
  }
}
