package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.time.Duration;

/**
 * How long a device waits before it stops a node, so that of two nodes that fence each other one is
 * first ({@code pcmk_delay_base}, {@code pcmk_delay_max}).
 *
 * @param base waited always
 * @param max the longest; what is beyond the base is drawn
 * @param byNode the base for nodes that have one of their own
 */
public record DelayRange(
    Duration base, Duration max, ImmutableSortedMap<NodeName, Duration> byNode) {

  public static final DelayRange NONE = new DelayRange(Duration.ZERO, Duration.ZERO);

  public DelayRange {
    max = max.compareTo(base) < 0 ? base : max;
  }

  /** A range that is the same for all nodes. */
  public DelayRange(Duration base, Duration max) {
    this(base, max, ImmutableSortedMap.of());
  }

  /** The range that counts when {@code node} is the target. */
  public DelayRange of(NodeName node) {
    return byNode.isEmpty() ? this : new DelayRange(node.lookUp(byNode).orElse(base), max);
  }

  public boolean isDrawn() {
    return max.compareTo(base) > 0;
  }
}
