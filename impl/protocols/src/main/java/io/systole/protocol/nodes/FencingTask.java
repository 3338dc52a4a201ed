package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;

/**
 * A fencing or an unfencing of a plan. It outlasts that plan, and the next one takes it over.
 *
 * @param transition the number of the last plan that had it
 * @param id of its action in that plan
 * @param action for the device; {@code on} unfences
 * @param digests node attributes that record the devices of an unfencing
 */
public record FencingTask(
    long transition,
    int id,
    String action,
    Duration timeout,
    Duration delay,
    ImmutableSortedMap<String, String> digests) {

  /** Whether it brings the node down. */
  public boolean fences() {
    return fences(action);
  }

  /** Whether a device's action brings the node down. */
  public static boolean fences(String action) {
    return !action.equals("on");
  }
}
