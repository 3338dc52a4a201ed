package io.systole.protocol.nodes;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;

/**
 * A fencing or an unfencing that a plan has begun. A later plan can take it over.
 *
 * @param transition the number of the latest plan that contains this fencing
 * @param id the id of the fencing's action in that plan
 * @param action the action of the fence device; {@code on} unfences
 * @param digests hashes of the devices' settings, stored as node attributes after an unfencing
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
