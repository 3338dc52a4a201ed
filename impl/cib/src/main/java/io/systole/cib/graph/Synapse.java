package io.systole.cib.graph;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;

/**
 * An action that may begin once all of its inputs are confirmed.
 *
 * @param priority greater begins first, where the number of actions is limited
 * @param inputs ids of actions
 */
public record Synapse(
    int id, int priority, GraphAction action, ImmutableSortedSet<Integer> inputs) {

  private static final ImmutableSet<String> COMPLETIONS =
      ImmutableSet.of("running", "stopped", "promoted", "demoted");

  /**
   * Whether it only reports what has been done: it is the end of a collective's action, or part of
   * the notification that follows one.
   */
  public boolean reports() {
    return action.operation().startsWith("notif")
        ? action.attribute("CRM_meta_notify_type").filter("post"::equals).isPresent()
        : action.kind() == ActionKind.PSEUDO && COMPLETIONS.contains(action.operation());
  }
}
