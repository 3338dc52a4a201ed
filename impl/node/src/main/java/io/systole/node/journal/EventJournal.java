package io.systole.node.journal;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Records the events of one daemon. No method blocks on a disk or fails. Safe for any thread. */
@FunctionalInterface
public interface EventJournal extends AutoCloseable {

  /** Records nothing, and calls no supplier. */
  EventJournal NONE = _ -> {};

  /**
   * Records events with the present time.
   *
   * @param events called later on the journal's thread, in the order of these calls
   */
  void recordAll(Supplier<List<? extends ClusterEvent>> events);

  default void record(ClusterEvent event) {
    recordAll(() -> List.of(event));
  }

  /** The node's mark, if this journal lasts. */
  default Optional<RunMark> mark() {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
