package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;

/**
 * A fencing or an unfencing that a plan has begun. A later plan can take the task over.
 *
 * @param transition the number of the latest plan that contains this task
 * @param id the id of the task's action in that plan
 * @param action the action of the fence device; {@code on} unfences
 * @param digests the node attributes that record which devices have unfenced the node
 */
public record PlannedFencingInProgress(
    long transition,
    int id,
    String action,
    Duration timeout,
    Duration delay,
    ImmutableSortedMap<String, String> digests) {

  public boolean fences() {
    return fences(action);
  }

  public static boolean fences(String action) {
    return !action.equals("on");
  }
}
