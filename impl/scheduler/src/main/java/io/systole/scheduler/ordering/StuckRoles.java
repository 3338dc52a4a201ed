package io.systole.scheduler.ordering;

import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the instances whose promotion or demotion is blocked. In Pacemaker's graph such an instance
 * has only the monitors of the role that it cannot reach, and so none.
 */
final class StuckRoles {
  private StuckRoles() {}

  /** The roles in which those instances stay. An instance with both blocked stays promoted. */
  static Map<Resource, Role> in(OrderedActions ordered) {
    Map<Resource, Role> roles = new LinkedHashMap<>();
    for (Action action : ordered.actions().table().all()) {
      Resource resource = action.resource();
      if (resource == null
          || ordered.optional(action)
          || ordered.runnable(action)
          || resource.operations().isEmpty()) {
        continue;
      }
      if (action.is("demote")) {
        roles.put(resource, Role.PROMOTED);
      } else if (action.is("promote")) {
        roles.putIfAbsent(resource, Role.UNPROMOTED);
      }
    }
    roles
        .keySet()
        .removeIf(one ->
            roles.get(one) == ordered.actions().nextRole(one)
                || (ordered.isPlanned(one, "stop") && !ordered.isPlanned(one, "start")));
    return roles;
  }
}
