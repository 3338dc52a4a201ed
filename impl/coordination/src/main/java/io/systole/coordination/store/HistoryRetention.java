package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides which events are removed from the store's history of changes. */
public final class HistoryRetention {
  /** One command removes only about this many events, so that other requests wait only briefly. */
  private static final int MAX_REMOVED_EVENTS = 4096;

  /** The history keeps at most this many revisions while the store has no configured limits. */
  private static final int UNCONFIGURED_REVISIONS = 10_000;

  private static final long UNCONFIGURED_BYTES = 4 << 20;

  private HistoryRetention() {}

  /** Whether memory still holds old events that a compaction has already made unreadable. */
  public static boolean hasEndedEvents(Store store) {
    return nextEnded(store.history()).isPresent();
  }

  static Store compact(Store store, OldestKeptRevisions starts) {
    ApplicationPrefixes applications = store.room().applications();
    return store.with(
        sweep(
            store.history().with(starts),
            applications,
            applications.areConfigured() ? MAX_REMOVED_EVENTS : Integer.MAX_VALUE));
  }

  /**
   * Keeps the store's history within its memory limit, by removing the oldest revisions of the
   * application with the largest history. The newest revision always stays, since watches need it.
   */
  static Store trim(Store store) {
    ApplicationPrefixes applications = store.room().applications();
    if (!applications.areConfigured()) {
      return store.with(trimUnconfigured(store.history()));
    }
    long limit = store.room().maxHistoryBytes();
    RevisionHistory history = store.history();
    while (history.bytes() > limit) {
      Optional<Ended> next = nextEnded(history);
      if (next.isEmpty()) {
        StoreEventsByApplication.Share largest = history.shares().bySize().last();
        if (largest.oldest() == store.revision()) {
          break;
        }
        history = history.with(history.starts().from(largest.oldest() + 1, largest.application()));
        next = nextEnded(history);
      }
      history = next.orElseThrow().removeFrom(history, applications);
    }
    return store.with(history);
  }

  private record Ended(long revision, Predicate<ByteString> chosen) {
    RevisionHistory removeFrom(RevisionHistory history, ApplicationPrefixes applications) {
      return history.minus(revision, chosen, applications);
    }
  }

  private static RevisionHistory trimUnconfigured(RevisionHistory all) {
    RevisionHistory history = all;
    while (history.kept().size() > UNCONFIGURED_REVISIONS
        || (history.encodedBytes() > UNCONFIGURED_BYTES && history.kept().size() > 1)) {
      long oldest = history.kept().firstKey();
      history =
          history
              .minus(oldest, _ -> true, ApplicationPrefixes.NONE)
              .with(history.starts().from(oldest + 1));
    }
    return history;
  }

  private static RevisionHistory sweep(
      RevisionHistory all, ApplicationPrefixes applications, int mostEvents) {
    RevisionHistory history = all;
    long removed = 0;
    for (Optional<Ended> next = nextEnded(history);
        next.isPresent() && removed < mostEvents;
        next = nextEnded(history)) {
      removed += Objects.requireNonNull(history.kept().get(next.get().revision)).getEventsCount();
      history = next.get().removeFrom(history, applications);
    }
    return history;
  }

  private static Optional<Ended> nextEnded(RevisionHistory history) {
    if (!history.kept().isEmpty() && history.kept().firstKey() < history.starts().common()) {
      return Optional.of(new Ended(history.kept().firstKey(), _ -> true));
    }
    for (Map.Entry<ByteString, Long> start : history.starts().later().entrySet()) {
      StoreEventsByApplication.Share share = history.shares().of(start.getKey());
      if (!share.events().isEmpty() && share.oldest() < start.getValue()) {
        return Optional.of(new Ended(share.oldest(), start.getKey()::equals));
      }
    }
    return Optional.empty();
  }
}
