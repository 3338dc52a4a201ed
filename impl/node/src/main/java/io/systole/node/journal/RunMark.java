package io.systole.node.journal;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A mark on the disk that a node takes part in the cluster. A loss of power leaves it behind. No
 * method blocks on a disk or fails.
 */
public interface RunMark {

  /**
   * The mark of a run that was not ended in order.
   *
   * @param lastSign the last time at which it was renewed
   */
  record Left(String boot, Instant lastSign) {}

  /**
   * Sets the mark.
   *
   * @param found receives the earlier mark, on another thread
   */
  void set(String boot, Consumer<Optional<Left>> found);

  /** Gives the mark the present time. */
  void renew();

  void remove();
}
