package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.view.CibWithAclUser;
import io.systole.scheduler.simulate.HiddenStopFailure;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;

/**
 * Refuses to delete a resource if its stop has failed and {@code on-fail=ignore} is set. Deleting
 * the resource also deletes that setting, so the failure could then get the node fenced.
 */
final class UnsafeDeletionGuard {

  private UnsafeDeletionGuard() {}

  static void check(CibWithAclUser before, Element after) throws AdminException {
    if (Set.copyOf(CibFragments.resourceIds(after))
        .containsAll(CibFragments.resourceIds(before.whole()))) {
      return;
    }
    List<HiddenStopFailure> revived = HiddenStopFailure.between(before.whole(), after);
    if (!revived.isEmpty()) {
      String name = before.visibility().name(revived.getFirst().orphan().configId());
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          "an ignored failure of " + name + " would count again, and could have its node fenced",
          "Nothing was changed. First run: systole resource cleanup " + name);
    }
  }
}
