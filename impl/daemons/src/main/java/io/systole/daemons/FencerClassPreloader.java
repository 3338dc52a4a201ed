package io.systole.daemons;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingState;
import java.time.Duration;
import java.util.Optional;

/**
 * Begins a simulated fencing, so that the class archive includes the fencing code. No real fencing
 * happens while the archive is made, so a process's first fencing would otherwise wait for that
 * code to load.
 */
final class FencerClassPreloader {
  private FencerClassPreloader() {}

  static boolean begins(View view, NodeName lost) {
    NodeName self = view.members().first();
    Epoch epoch = new Epoch(1, self);
    Aim aim = new Aim(lost, FencingAction.REBOOT);
    FenceDevice device = FenceDevice.simple("device", lost).verified(true);
    FencingState state = FencingState.initial(self, 1);
    for (FencingEvent event :
        ImmutableList.of(
            new FencingEvent.ViewChanged(view),
            new FencingEvent.DevicesConfigured(epoch, FencingConfiguration.of(device)),
            new FencingEvent.FenceRequested(
                new FenceRequest(
                    1, "training", aim, Duration.ofMinutes(1), Optional.of(epoch), false, true)))) {
      state = new FencingMachine().step(state, event).state();
    }
    return state.history().explainsLoss(lost, epoch) && !state.calls().isEmpty();
  }
}
