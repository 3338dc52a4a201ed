package io.systole.protocol.controller;

import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.resources.FenceDevices;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Lets a survivor fence its peer with devices whose correction waits for that very fencing. Only
 * the fencer receives them: the scheduler and the options stay with the acknowledged configuration.
 *
 * <p>See docs/adr/0040.
 */
final class DeviceCorrection {

  private DeviceCorrection() {}

  /** The CIB from which the fencer's devices and levels are taken. */
  static Cib source(LocalDaemons daemons) {
    return daemons.held().orElse(daemons.cib());
  }

  static void held(StepContext step, Optional<Cib> held) {
    Element before = devices(step);
    step.set(step.state().withDaemons(step.state().daemons().withHeld(held)));
    if (held.isEmpty() || devices(step).equals(before) || step.state().dc().isEmpty()) {
      return;
    }
    FenceDeviceConfig.push(step);
    View view = step.state().join().view().orElseThrow();
    boolean mayFence = view.quorate() || step.state().daemons().ignoresQuorum();
    for (NodeName node : Sets.difference(step.constants().nodes().keySet(), view.nodes())) {
      if (mayFence
          && !step.state().nodes().isFenced(node)
          && !NodeStates.isExpectedDown(step.state().daemons().cib(), node)) {
        fenceAgain(step, node);
      }
    }
  }

  /** The scheduler plans no fencing without any device, so then the DC requests it. */
  private static void fenceAgain(StepContext step, NodeName node) {
    step.set(step.state().withNodes(step.state().nodes().withoutFailures(node)));
    LocalDaemons daemons = step.state().daemons();
    if (!FenceDevices.all(daemons.cib().root()).isEmpty() || !daemons.has(Service.FENCER)) {
      SchedulerRequests.want(
          step, "a change of the fence devices waits for the fencing of " + node);
      return;
    }
    step.emit(FencingEffectHandler.unplanned(daemons.options(), node, step.state().seen()));
  }

  private static Element devices(StepContext step) {
    LocalDaemons daemons = step.state().daemons();
    return FenceDeviceConfig.devices(source(daemons), daemons.cibAtSeconds(), step.self());
  }
}
