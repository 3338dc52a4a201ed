package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.time.Duration;

/**
 * How long a device waits before it fences a node ({@code pcmk_delay_base}, {@code
 * pcmk_delay_max}). If two nodes fence each other, the delay lets one of them survive.
 *
 * @param base the fixed part of the delay
 * @param max the longest delay; the part beyond {@code base} is random
 * @param byNode replaces {@code base} for particular targets
 */
public record DelayRange(
    Duration base, Duration max, ImmutableSortedMap<NodeName, Duration> byNode) {

  public static final DelayRange NONE = new DelayRange(Duration.ZERO, Duration.ZERO);

  public DelayRange {
    max = max.compareTo(base) < 0 ? base : max;
  }

  public DelayRange(Duration base, Duration max) {
    this(base, max, ImmutableSortedMap.of());
  }

  /** The range that applies when {@code node} is the target. */
  public DelayRange of(NodeName node) {
    return byNode.isEmpty() ? this : new DelayRange(node.lookUp(byNode).orElse(base), max);
  }

  public boolean isDrawn() {
    return max.compareTo(base) > 0;
  }
}
