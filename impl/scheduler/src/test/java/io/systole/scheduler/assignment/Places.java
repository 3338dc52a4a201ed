package io.systole.scheduler.assignment;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.testing.cibs.CibBuilder;

/** An assignment in few words. */
final class Places {

  private Places() {}

  /** Where all primitives go, as {@code a=n b=- c=m!}, with a mark for those that are promoted. */
  static String places(CibBuilder cib) {
    Plan plan = cib.to(Plans::explained);
    StringBuilder text = new StringBuilder();
    for (Resource resource : plan.cluster().resources()) {
      if (resource.isPrimitive() && !resource.isFenceDevice()) {
        Node node = plan.assignment().node(resource);
        boolean promoted = plan.assignment().nextRole(resource) == Role.PROMOTED;
        text.append(resource.id()).append('=').append(node == null ? "-" : node.name());
        text.append(promoted ? "! " : " ");
      }
    }
    return text.toString().strip();
  }
}
