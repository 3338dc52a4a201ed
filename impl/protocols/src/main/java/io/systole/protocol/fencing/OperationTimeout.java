package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Map;

/**
 * Computes how long an operation may take once its devices are known. Each device has its own time,
 * so that a slow device does not use up the time of the next.
 *
 * <p>Source: Pacemaker Explained, chapter "Fencing", "Fencing Timeouts".
 */
final class OperationTimeout {

  private OperationTimeout() {}

  /** Sums the times of all possible attempts. The result is at least the client's timeout. */
  static Duration of(
      FenceRequest request, ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    FencingAction wanted = request.aim().action();
    Duration sum = FencingLevelRunner.GRACE;
    for (ImmutableList<Offer> ofPeer : offers.values()) {
      for (Offer offer : ofPeer) {
        for (Map.Entry<FencingAction, Duration> budget : offer.budgets().entrySet()) {
          // A reboot may be carried out as off and on, so add the times of all actions.
          if (budget.getKey() == wanted || wanted == FencingAction.REBOOT) {
            sum = sum.plus(budget.getValue()).plus(FencingLevelRunner.GRACE);
          }
        }
      }
    }
    return sum.compareTo(request.timeout()) > 0 ? sum : request.timeout();
  }
}
