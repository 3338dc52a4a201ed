package io.systole.scheduler.ordering;

import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the instances whose promotion, demotion or stop is blocked, so that they are monitored in
 * the role that they keep. Pacemaker plans only the wanted role's monitors, which cannot run.
 */
final class BlockedRoleChanges {
  private BlockedRoleChanges() {}

  /** The roles in which the blocked instances stay. A blocked demotion takes precedence. */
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
      if (action.is(Task.DEMOTE)) {
        roles.put(resource, Role.PROMOTED);
      } else if (action.is(Task.PROMOTE)) {
        roles.putIfAbsent(resource, Role.UNPROMOTED);
      }
    }
    roles
        .keySet()
        .removeIf(one ->
            roles.get(one) == ordered.actions().nextRole(one)
                || (ordered.isPlanned(one, Task.STOP) && !ordered.isPlanned(one, Task.START)));
    return roles;
  }

  /** The healthy instances that go on running because their stop is blocked, with their roles. */
  static Map<Resource, Role> unstoppable(OrderedActions ordered) {
    Map<Resource, Role> found = new LinkedHashMap<>();
    for (Action action : ordered.actions().table().all()) {
      Resource resource = action.resource();
      Node node = action.node();
      if (action.is(Task.STOP)
          && !ordered.optional(action)
          && !ordered.runnable(action)
          && resource != null
          && node != null
          && !resource.operations().isEmpty()
          && (!resource.status().failed() || recoversByDemotion(ordered, resource))
          && resource.status().running().equals(List.of(node))
          && ordered.actions().conditions().clean(node)) {
        boolean demoted = ordered.isPlanned(resource, Task.DEMOTE);
        found.put(
            resource, demoted ? Role.UNPROMOTED : ordered.actions().assignment().role(resource));
      }
    }
    return found;
  }

  private static boolean recoversByDemotion(OrderedActions ordered, Resource failed) {
    return !failed.status().stopFirst() && ordered.isPlanned(failed, Task.DEMOTE);
  }
}
