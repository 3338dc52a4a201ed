package io.systole.coordination.etcd;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreServer;
import io.systole.coordination.store.KeyRange;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Delivers each change of a key to the watchers of that key. Watchers of other keys add nothing to
 * the cost. Only the server's thread may use this class.
 */
final class WatchHub {
  private static final Duration PROGRESS = Duration.ofSeconds(5);

  private final StoreServer server;
  private final Executor loop;

  /** Maps a key prefix to the watchers whose keys have that common prefix. */
  private final SetMultimap<ByteString, Watcher> byPrefix = LinkedHashMultimap.create();

  private final Multiset<Integer> prefixLengths = TreeMultiset.create();
  private Runnable stop = () -> {};
  private long revision;
  private Duration progressAt = Duration.ZERO;

  /** A receiver of changes. Its methods may add and remove watchers. */
  interface Watcher {
    KeyRange keys();

    /** Receives the committed changes of the watched keys, the oldest first. */
    void changed(List<KeyEvent> events);

    /** Changes from revision {@code from} on may have been discarded before their delivery. */
    void missed(long from);

    /** Runs every 5 s, after all changes were delivered. */
    default void progress() {}

    /** Creates a watcher that runs {@code look} whenever a key in the range may have changed. */
    static Watcher of(KeyRange keys, Runnable look) {
      return new Watcher() {
        @Override
        public KeyRange keys() {
          return keys;
        }

        @Override
        public void changed(List<KeyEvent> events) {
          look.run();
        }

        @Override
        public void missed(long from) {
          look.run();
        }
      };
    }
  }

  WatchHub(StoreServer server, Executor loop) {
    this.server = server;
    this.loop = loop;
  }

  /** Adds a watcher. It receives the changes made after the last call of {@link #advance}. */
  void add(Watcher watcher) {
    if (byPrefix.isEmpty()) {
      progressAt = server.now();
      stop = server.observe(this::observe);
    }
    ByteString prefix = prefix(watcher.keys());
    if (byPrefix.put(prefix, watcher)) {
      prefixLengths.add(prefix.size());
    }
  }

  void remove(Watcher watcher) {
    ByteString prefix = prefix(watcher.keys());
    if (byPrefix.remove(prefix, watcher)) {
      prefixLengths.remove(prefix.size());
      if (byPrefix.isEmpty()) {
        stop.run();
      }
    }
  }

  void whenRoom(ResponseSender out, Runnable action) {
    out.whenRoom(() -> loop.execute(action));
  }

  int size() {
    return byPrefix.size();
  }

  Store advance() {
    Store store = server.committed();
    long from = revision + 1;
    revision = store.revision();
    if (from > revision || byPrefix.isEmpty()) {
      return store;
    }
    Map<Watcher, List<KeyEvent>> found = new LinkedHashMap<>();
    events(store, from).forEach(event -> match(event, found));
    if (from < store.history().compacted()) {
      for (Watcher watcher : List.copyOf(byPrefix.values())) {
        if (from < store.compacted(watcher.keys())) {
          found.remove(watcher);
          watcher.missed(from);
        }
      }
    }
    found.forEach(Watcher::changed);
    return store;
  }

  static Stream<KeyEvent> events(Store store, long from) {
    return store.history().kept().tailMap(from).values().stream()
        .flatMap(one -> one.getEventsList().stream());
  }

  private void observe() {
    Store _ = advance();
    if (server.now().minus(progressAt).compareTo(PROGRESS) >= 0) {
      progressAt = server.now();
      List.copyOf(byPrefix.values()).forEach(Watcher::progress);
    }
  }

  private void match(KeyEvent event, Map<Watcher, List<KeyEvent>> found) {
    ByteString key = event.getKv().getKey();
    for (int length : prefixLengths.elementSet()) {
      if (length > key.size()) {
        return;
      }
      for (Watcher watcher : byPrefix.get(key.substring(0, length))) {
        if (watcher.keys().contains(key)) {
          found.computeIfAbsent(watcher, _ -> new ArrayList<>()).add(event);
        }
      }
    }
  }

  private static ByteString prefix(KeyRange keys) {
    if (keys.isBelow(keys.from())) {
      return keys.from();
    }
    int shared = Arrays.mismatch(keys.from().toByteArray(), keys.end().toByteArray());
    ByteString common = keys.from().substring(0, Math.max(0, shared));
    return keys.isBelow(common) ? common : ByteString.EMPTY;
  }
}
