package io.systole.client;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A client of this node's key-value store. It connects at first use, and again after a restart of
 * the daemon. It is thread-safe.
 */
public final class Coordinator implements AutoCloseable {
  /** The store's socket on an installed node. */
  public static final Path SOCKET = Path.of("/run/systole/coordination.sock");

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private final ClientOptions options;
  private final Duration pause;
  private final CountDownLatch closed = new CountDownLatch(1);
  private Optional<IpcClient> client = Optional.empty();

  /**
   * A key with its value.
   *
   * @param created the revision that created the key; 0 if this entry reports a deletion
   * @param changed the revision of the key's last change
   */
  public record Entry(String key, String value, long created, long changed) {}

  /** A list of keys, or of changes to keys, as of the store's revision {@code revision}. */
  public record Entries(long revision, ImmutableList<Entry> all) {}

  /** A call to the store that may be repeated without harm. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run() throws IpcException;
  }

  public Coordinator(Path socket) {
    this(ClientOptions.of(socket, "application", "client"), PAUSE);
  }

  Coordinator(ClientOptions options, Duration pause) {
    this.options = options;
    this.pause = pause;
  }

  /** Reads a key. The result reflects every write that was acknowledged before the call. */
  public Optional<Entry> get(String key) throws IpcException {
    return entries(about("get", key)).all().stream().findFirst();
  }

  /** The keys that begin with {@code prefix}, sorted. */
  public Entries list(String prefix) throws IpcException {
    return entries(about("get", prefix).with("prefix", "true"));
  }

  public void put(String key, String value) throws IpcException {
    Element _ = ask(putting(key, value));
  }

  /** Writes a key only if it was last changed at the given revision. Pass 0 for a new key. */
  public boolean putIf(String key, String value, long changed) throws IpcException {
    return ask(putting(key, value).with("if-changed", Long.toString(changed)))
        .attribute("done", "")
        .equals("true");
  }

  public void delete(String key) throws IpcException {
    Element _ = ask(about("delete", key));
  }

  public void deleteAll(String prefix) throws IpcException {
    Element _ = ask(about("delete", prefix).with("prefix", "true"));
  }

  /**
   * Waits for changes after a revision, at most {@code wait} and at most 5 s.
   *
   * @throws IpcException with the code {@code compacted} if the store has discarded some changes
   */
  public Entries changes(String prefix, long after, Duration wait) throws IpcException {
    long millis = Math.clamp(wait.toMillis(), 0, LONGEST_WAIT.toMillis());
    return entries(
        about("changes", prefix)
            .with("prefix", "true")
            .with("after", Long.toString(after))
            .with("wait", Long.toString(millis)));
  }

  /**
   * Passes the keys that begin with {@code prefix} to {@code receiver}, and then all their changes.
   * This continues after a loss of quorum. If the store has discarded some changes, the receiver
   * gets only their net effect.
   *
   * @param receiver returns whether to go on; it is also called every few seconds without changes
   */
  public void follow(String prefix, Predicate<Entries> receiver) throws IpcException {
    Map<String, Entry> known = new TreeMap<>();
    Entries news = list(prefix);
    while (receiver.test(news)) {
      for (Entry entry : news.all()) {
        known.compute(entry.key(), (_, _) -> entry.created() == 0 ? null : entry);
      }
      long seen = news.revision();
      news =
          retrying(
              ChronoUnit.CENTURIES.getDuration(),
              () -> {
                Optional<Entries> kept = keptChanges(prefix, seen, LONGEST_WAIT);
                return kept.isPresent() ? kept.get() : differences(known, list(prefix));
              });
    }
  }

  /**
   * Waits until the keys that begin with {@code prefix} satisfy {@code wanted}, even across a loss
   * of quorum.
   */
  public Entries await(String prefix, Predicate<Entries> wanted, Duration timeout)
      throws IpcException, TimeoutException {
    Stopwatch watch = Stopwatch.createStarted();
    return retrying(
            timeout,
            () -> {
              Entries now = list(prefix);
              while (!wanted.test(now)) {
                Duration left = timeout.minus(watch.elapsed());
                if (!left.isPositive()) {
                  return Optional.<Entries>empty();
                }
                Optional<Entries> _ = keptChanges(prefix, now.revision(), left);
                now = list(prefix);
              }
              return Optional.of(now);
            })
        .orElseThrow(TimeoutException::new);
  }

  /**
   * Repeats an attempt while the store is not available, at most for {@code timeout}. If the thread
   * is interrupted, this method throws the last attempt's exception.
   */
  public <T> T retrying(Duration timeout, Attempt<T> attempt) throws IpcException {
    Stopwatch watch = Stopwatch.createStarted();
    while (true) {
      try {
        return attempt.run();
      } catch (IpcException e) {

        // Poll, because no event reports that the daemon or its quorum is back.
        if (!mayPass(e)
            || Thread.currentThread().isInterrupted()
            || watch.elapsed().compareTo(timeout) >= 0
            || Uninterruptibles.awaitUninterruptibly(closed, pause)) {
          throw e;
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    client.ifPresent(IpcClient::close);
  }

  Element ask(Element request) throws IpcException {
    return connection().request(request);
  }

  static Element putting(String key, String value) {
    return about("put", key).with("value", encode(value));
  }

  static long number(Element element, String name) {
    return Long.parseLong(element.attribute(name, "0"));
  }

  private Optional<Entries> keptChanges(String prefix, long after, Duration wait)
      throws IpcException {
    try {
      return Optional.of(changes(prefix, after, wait));
    } catch (IpcException e) {
      if (!e.error().code().equals("compacted")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Lists the keys that differ between {@code known} and {@code now}. This method compares whole
   * entries, because a restore from a backup can bring back values with older revisions.
   */
  private static Entries differences(Map<String, Entry> known, Entries now) {
    Set<String> present = now.all().stream().map(Entry::key).collect(Collectors.toSet());
    Stream<Entry> written =
        now.all().stream()
            .filter(entry -> !entry.equals(known.get(entry.key())))
            .sorted(Comparator.comparingLong(Entry::changed));
    Stream<Entry> deleted =
        known.keySet().stream()
            .filter(key -> !present.contains(key))
            .map(key -> new Entry(key, "", 0, now.revision()));
    return new Entries(
        now.revision(), Stream.concat(written, deleted).collect(ImmutableList.toImmutableList()));
  }

  private static boolean mayPass(IpcException failure) {
    return switch (failure.kind()) {
      case ABSENT, TIMED_OUT, CLOSED, BUSY -> true;
      case REFUSED, MALFORMED, UNUSABLE -> false;
      case FAILED ->
          failure.error().code().equals("unavailable") || failure.error().code().equals("busy");
    };
  }

  private synchronized IpcClient connection() throws IpcException {
    if (closed.getCount() > 0 && client.filter(IpcClient::isOpen).isEmpty()) {
      client = Optional.of(IpcClient.connect(options));
    }
    return client.orElseThrow(() -> new IllegalStateException("it is closed"));
  }

  private Entries entries(Element request) throws IpcException {
    Element answer = ask(request);
    return new Entries(
        number(answer, "revision"),
        answer.children().stream()
            .map(entry ->
                new Entry(
                    decode(entry, "key"),
                    decode(entry, "value"),
                    number(entry, "created"),
                    number(entry, "changed")))
            .collect(ImmutableList.toImmutableList()));
  }

  private static Element about(String request, String key) {
    return Element.of(request, "key", encode(key));
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decode(Element element, String name) {
    return new String(
        Base64.getDecoder().decode(element.attribute(name, "")), StandardCharsets.UTF_8);
  }
}
