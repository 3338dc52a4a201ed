package io.systole.node.journal;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A marker on disk that exists while a node takes part in the cluster. A power loss leaves it
 * behind, which reveals the crash. No method blocks on a disk or fails.
 */
public interface NodeRunningMarker {

  /**
   * A marker that remained on disk because the node's previous run had no orderly stop.
   *
   * @param lastSign the last time at which the marker was renewed
   */
  record Left(String boot, Instant lastSign) {}

  /**
   * Marks this node as running, on disk.
   *
   * @param found receives, on another thread, the marker that a crash left behind. It is also
   *     called if there is no such marker, with an empty value
   */
  void set(String boot, Consumer<Optional<Left>> found);

  /** Sets the marker's time to now. */
  void renew();

  void remove();
}
