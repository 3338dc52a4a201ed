package io.systole.cib.graph;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;

/**
 * An action together with its inputs, the actions that must complete before it begins.
 *
 * @param priority the urgency; a greater number begins first if the number of actions is limited
 * @param inputs the ids of the actions to wait for
 */
public record Synapse(
    int id, int priority, GraphAction action, ImmutableSortedSet<Integer> inputs) {

  private static final ImmutableSet<String> COMPLETIONS =
      ImmutableSet.of("running", "stopped", "promoted", "demoted");

  /**
   * Whether the action only announces that other actions have ended. An example is the pseudo
   * action "running", which follows a group's starts. Notifications of the type "post" count too.
   */
  public boolean reports() {
    return action.operation().startsWith("notif")
        ? action.attribute("CRM_meta_notify_type").filter("post"::equals).isPresent()
        : action.kind() == ActionKind.PSEUDO && COMPLETIONS.contains(action.operation());
  }
}
