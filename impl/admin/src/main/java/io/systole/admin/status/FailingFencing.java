package io.systole.admin.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node that the cluster has to fence, and cannot.
 *
 * @param attempts the cluster's own attempts since the last success; at least 1
 */
public record FailingFencing(String node, int attempts, String lastReason) {

  static Optional<FailingFencing> of(String node, FenceHistory history) {
    List<FenceHistory.Fencing> failures = new ArrayList<>();
    for (FenceHistory.Fencing one : history.fencings()) {
      if (!one.target().equals(node)) {
        continue;
      }
      if (one.status() == FenceHistory.Status.OK) {
        failures.clear();
      } else if (one.status() == FenceHistory.Status.FAILED && one.client().equals("controller")) {
        failures.add(one);
      }
    }
    return failures.isEmpty()
        ? Optional.empty()
        : Optional.of(new FailingFencing(node, failures.size(), failures.getLast().reason()));
  }
}
