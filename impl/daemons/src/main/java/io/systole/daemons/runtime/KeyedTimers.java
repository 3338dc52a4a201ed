package io.systole.daemons.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Timers of an event loop, at most one per key. Only that loop may use this. */
public final class KeyedTimers<K> {
  private final EventLoop loop;
  private final Map<K, EventLoop.Timer> running = new HashMap<>();

  public KeyedTimers(EventLoop loop) {
    this.loop = loop;
  }

  /** Starts a timer for the key, and cancels any running timer of the same key. */
  public void start(K key, Duration delay, Runnable handler) {
    cancel(key);
    running.put(
        key,
        loop.after(
            delay,
            "timer " + key,
            () -> {
              running.remove(key);
              handler.run();
            }));
  }

  public boolean isRunning(K key) {
    return running.containsKey(key);
  }

  public void cancel(K key) {
    Optional.ofNullable(running.remove(key)).ifPresent(EventLoop.Timer::cancel);
  }

  public void cancelAll() {
    List.copyOf(running.keySet()).forEach(this::cancel);
  }
}
