package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.cib.FailCountKey;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Has a fence device started again that runs nowhere because its start has failed. A device that
 * was unreachable for a moment would otherwise stay stopped, and unmonitored, until somebody cleans
 * up. The DC clears the failures after a pause, and the scheduler does the rest.
 */
final class DeviceRetries {

  /** An attribute of the DC's node: how often the failures of a device were cleared in a row. */
  private static final String RETRIES = "#start-retries-";

  private DeviceRetries() {}

  static void seen(StatusStep step, SeenResult result) {
    if (!isStartOfDevice(step, result)) {
      return;
    }
    String device = result.resource();
    if (!result.isAsExpected()) {
      pause(step, device);
    } else if (retries(step, device) > 0) {
      step.setAttribute(step.self(), RETRIES + device, Optional.empty());
    }
  }

  /** The pause is over. */
  static void due(StatusStep step, String device) {
    ImmutableList<SeenResult> results = results(step, device);
    ImmutableList<NodeName> failed =
        results.stream()
            .filter(result -> SeenResult.isFailureEntry(result.operation()))
            .filter(result -> result.name().equals("start"))
            .map(SeenResult::node)
            .collect(ImmutableList.toImmutableList());
    if (failed.isEmpty()) {
      return;
    }
    if (results.stream().anyMatch(SeenResult::leftItStarted)) {
      // Without its failures the device could move away from a node on which it works.
      pause(step, device);
      return;
    }
    FailCountKey key = FailCountKey.of(device, "start", 0);
    for (NodeName node : failed) {
      step.setAttribute(node, key.countAttribute(), Optional.empty());
      step.setAttribute(node, key.timeAttribute(), Optional.empty());
    }
    step.setAttribute(step.self(), RETRIES + device, Optional.of("value++"));
  }

  private static void pause(StatusStep step, String device) {
    step.emit(new StatusEffect.StartDeviceRetry(device, retries(step, device) + 1));
  }

  private static int retries(StatusStep step, String device) {
    String text = step.state().attributesOf(step.self()).get(RETRIES + device);
    Integer number = text == null ? null : Ints.tryParse(text);
    return number == null ? 0 : Math.clamp(number, 0, Integer.MAX_VALUE - 1);
  }

  private static boolean isStartOfDevice(StatusStep step, SeenResult result) {
    Optional<Element> state = step.cib().nodeState(result.node());
    return result.name().equals("start")
        && SeenResult.resource(state, result.resource())
            .filter(resource -> resource.attribute("class", "").equals("stonith"))
            .isPresent();
  }

  /** The entries of a device on all members; none if this node is not the DC. */
  private static ImmutableList<SeenResult> results(StatusStep step, String device) {
    return step.dcRound().stream()
        .flatMap(dc -> dc.members().stream())
        .flatMap(node -> SeenResult.of(node, step.cib().nodeState(node)).stream())
        .filter(result -> result.resource().equals(device))
        .collect(ImmutableList.toImmutableList());
  }
}
