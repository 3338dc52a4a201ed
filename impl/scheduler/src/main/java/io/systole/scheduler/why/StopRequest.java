package io.systole.scheduler.why;

import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.ClusterOption;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ways in which an administrator asks for a resource to stop. */
enum StopRequest {
  TEMPORARY("a command stops it for a time"),
  TARGET_ROLE("its target-role is Stopped"),
  STOP_ALL("stop-all-resources is set");

  private final String clause;

  StopRequest(String clause) {
    this.clause = clause;
  }

  static List<StopRequest> of(Plan plan, Resource resource) {
    List<StopRequest> found = new ArrayList<>();
    if (resource.meta("target-role").flatMap(Role::parse).equals(Optional.of(Role.STOPPED))) {
      if (resource.xml().children().stream()
          .anyMatch(set -> set.id().startsWith(TemporaryChanges.PREFIX))) {
        found.add(TEMPORARY);
      }
      found.add(TARGET_ROLE);
    }
    if (plan.cluster().options().is(ClusterOption.STOP_ALL_RESOURCES)) {
      found.add(STOP_ALL);
    }
    return found;
  }

  String clause() {
    return clause;
  }
}
