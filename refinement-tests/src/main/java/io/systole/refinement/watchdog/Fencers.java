package io.systole.refinement.watchdog;

import static io.systole.refinement.watchdog.WatchdogWorld.PEER;
import static io.systole.refinement.watchdog.WatchdogWorld.TARGET;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.watchdog.WatchdogEffect;
import io.systole.protocol.watchdog.WatchdogEvent;
import io.systole.protocol.watchdog.WatchdogMachine;
import io.systole.protocol.watchdog.WatchdogMessage;
import io.systole.protocol.watchdog.WatchdogState;
import java.util.Optional;

/** The machines of the target's and the peer's fencer. Each message is delivered at once. */
final class Fencers {

  private static final WatchdogMachine MACHINE = new WatchdogMachine();

  private Fencers() {}

  static WatchdogEvent view(boolean quorate, NodeName... members) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.copyOf(members);
    return new WatchdogEvent.ViewChanged(new View(new ViewId(1, PEER), nodes, nodes, 2, quorate));
  }

  /** Returns the answer to the supervisor, if the event leads to one. */
  static Optional<WatchdogEffect.Lease> atTarget(WatchdogWorld world, WatchdogEvent event) {
    var step = MACHINE.step(world.fencer, event);
    world.fencer = step.state();
    Optional<WatchdogEffect.Lease> answer = Optional.empty();
    for (WatchdogEffect effect : step.effects()) {
      if (effect instanceof WatchdogEffect.AnswerLease answered) {
        answer = Optional.of(answered.lease());
      } else if (effect instanceof WatchdogEffect.StoreReset) {
        world.stored = true;
        atPeer(
            world, new WatchdogEvent.MessageDelivered(TARGET, new WatchdogMessage.Acknowledged()));
      } else if (effect instanceof WatchdogEffect.Multicast(WatchdogMessage message)) {
        var delivered = new WatchdogEvent.MessageDelivered(TARGET, message);
        answer = atTarget(world, delivered);
        if (world.isMember()) {
          atPeer(world, delivered);
        }
      }
    }
    return answer;
  }

  static void atPeer(WatchdogWorld world, WatchdogEvent event) {
    var step = MACHINE.step(world.peer, event);
    world.peer = step.state();
    for (WatchdogEffect effect : step.effects()) {
      switch (effect) {
        case WatchdogEffect.StartTimer start ->
            world.timer = start.after().toMillis() / WatchdogWorld.TICK;
        case WatchdogEffect.EndWait end -> {
          world.timer = 0;
          world.succeeded = end.failure().isEmpty();
        }
        case WatchdogEffect.Multicast(WatchdogMessage message) -> {
          var delivered = new WatchdogEvent.MessageDelivered(PEER, message);
          atPeer(world, delivered);
          if (world.power && world.isMember()) {
            var _ = atTarget(world, delivered);
          }
        }
        case WatchdogEffect.AnswerLease _, WatchdogEffect.StoreReset _ ->
            throw new IllegalStateException("the peer is no target");
      }
    }
  }

  /** A new process, in the view of the old one. */
  static void restartTarget(WatchdogWorld world) {
    View view = world.fencer.view().orElseThrow();
    world.fencer = WatchdogState.initial(TARGET, world.fencer.boot(), world.stored);
    var _ = atTarget(world, new WatchdogEvent.ViewChanged(view));
  }
}
