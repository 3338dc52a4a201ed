package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;

/**
 * A fencing or an unfencing of a plan. The task outlasts its plan, and the next plan takes it over.
 *
 * @param transition the number of the last plan that had the task
 * @param id the id of the task's action in the plan {@code transition}
 * @param action the action of the fence device; {@code on} unfences
 * @param digests node attributes that record the devices of an unfencing
 */
public record FencingTask(
    long transition,
    int id,
    String action,
    Duration timeout,
    Duration delay,
    ImmutableSortedMap<String, String> digests) {

  public boolean fences() {
    return fences(action);
  }

  /** Whether a device's action is a fencing, not an unfencing. */
  public static boolean fences(String action) {
    return !action.equals("on");
  }
}
