package io.systole.protocol.status;

import io.systole.cib.Cib;
import io.systole.cib.resources.FenceDevices;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a survivor fence its peer with devices whose correction waits for that very fencing. Only
 * the fencer receives them: the scheduler and the options stay with the acknowledged configuration.
 *
 * <p>See docs/adr/0040.
 */
final class DeviceCorrection {

  private DeviceCorrection() {}

  /** The devices and levels for this node's fencer. */
  static Element devices(StatusStep step) {
    StatusState state = step.state();
    return FenceDeviceConfig.devices(
        state.replica().held().orElse(state.cib()), state.cibAtSeconds(), step.self());
  }

  static void held(StatusStep step, Optional<Cib> held) {
    Element before = devices(step);
    step.set(step.state().with(step.state().replica().holding(held)).pushing(Optional.empty()));
    if (held.isEmpty() || devices(step).equals(before) || step.dcRound().isEmpty()) {
      return;
    }
    FenceDeviceConfig.push(step);
    Set<NodeName> reachable = step.scope().join().view().orElseThrow().nodes();
    step.emit(
        new StatusEffect.FenceAgain(
            SortedCollections.only(
                step.scope().settings().nodes().keySet(),
                node -> !reachable.contains(node) && !NodeStates.isExpectedDown(step.cib(), node)),
            !FenceDevices.all(step.cib().root()).isEmpty()));
  }
}
