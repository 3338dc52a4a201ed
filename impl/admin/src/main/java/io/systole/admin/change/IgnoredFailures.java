package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.status.Running;
import io.systole.admin.view.CibView;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Set;

/** A failed stop with {@code on-fail=ignore} counts again when its resource is not configured. */
final class IgnoredFailures {

  private IgnoredFailures() {}

  /** Fails if a change removes a resource that has such a failure. */
  static void check(CibView before, Element after) throws AdminException {
    if (Set.copyOf(CibFragments.resourceIds(after))
        .containsAll(CibFragments.resourceIds(before.whole()))) {
      return;
    }
    ClusterState old = Services.present(before.whole());
    for (Resource orphan : Services.present(after).resources()) {
      String id = orphan.configId();
      if (orphan.isPrimitive()
          && orphan.orphan()
          && orphan.status().failed()
          && !Running.places(old, id)
              .containsAll(Running.nodes(orphan).stream().map(Node::name).toList())) {
        String name = before.visibility().name(id);
        throw new AdminException(
            AdminException.Kind.UNSAFE,
            "an ignored failure of " + name + " would count again, and could have its node fenced",
            "Nothing was changed. First run: systole resource cleanup " + name);
      }
    }
  }
}
