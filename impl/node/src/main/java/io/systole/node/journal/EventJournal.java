package io.systole.node.journal;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Records the events of one daemon. No method blocks on a disk or fails. Safe for any thread. */
@FunctionalInterface
public interface EventJournal extends AutoCloseable {

  /** A journal that discards all events without computing them. */
  EventJournal NONE = _ -> {};

  /**
   * Records events with the current time.
   *
   * @param events a supplier that is called later on the journal's thread, in order of recording
   */
  void recordAll(Supplier<List<? extends ClusterEvent>> events);

  default void record(ClusterEvent event) {
    recordAll(() -> List.of(event));
  }

  /** The marker on disk that shows that this node runs; empty if this journal has no files. */
  default Optional<NodeRunningMarker> mark() {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
