package io.systole.protocol.planning;

import com.google.common.primitives.Ints;
import io.systole.cib.FailCountKey;
import io.systole.kernel.Draft;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.Optional;

/**
 * Retries the failed start of a fence device. A device that was unreachable for a moment would
 * otherwise stay stopped, and unmonitored, until somebody cleans up. The DC clears the failures
 * after a pause, and the scheduler then starts the device.
 *
 * <p>Spec: {@code ResultRules}.
 */
final class FenceDeviceStartRetries {
  /** Prefix of a node attribute on the DC that counts a device's consecutive start retries. */
  private static final String RETRIES = "#start-retries-";

  private FenceDeviceStartRetries() {}

  static void seen(
      Draft<PlannerState, PlannerEffect> draft, OperationResult result, ResultFacts facts) {
    String device = result.resource();
    if (result.deviceStart() && !result.asExpected()) {
      pause(draft, device, facts);
    } else if (result.deviceStart() && retries(device, facts) > 0) {
      draft.emit(PlannerEffect.removal(facts.dc(), RETRIES + device));
    }
  }

  static void due(Draft<PlannerState, PlannerEffect> draft, PlannerEvent.DeviceRetryDue due) {
    if (due.failedOn().isEmpty()) {
      return;
    }
    if (due.running()) {
      // The device runs elsewhere, so just check again later. A retry clears the fail counts, which
      // could move the device back to a node where it failed.
      pause(draft, due.device(), due.facts());
      return;
    }
    FailCountKey key = FailCountKey.of(due.device(), Task.START.word(), 0);
    for (NodeName node : due.failedOn()) {
      draft.emit(PlannerEffect.removal(node, key.countAttribute()));
      draft.emit(PlannerEffect.removal(node, key.timeAttribute()));
    }
    draft.emit(
        new PlannerEffect.UpdateAttribute(
            due.facts().dc(), RETRIES + due.device(), Optional.of("value++")));
  }

  private static void pause(
      Draft<PlannerState, PlannerEffect> draft, String device, ResultFacts facts) {
    draft.emit(new PlannerEffect.StartDeviceRetry(device, retries(device, facts) + 1));
  }

  private static int retries(String device, ResultFacts facts) {
    return Math.clamp(
        facts.attribute(facts.dc(), RETRIES + device).map(Ints::tryParse).orElse(0),
        0,
        Integer.MAX_VALUE - 1);
  }
}
