package io.systole.protocol.watchdog;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;

/** The events of {@link WatchdogMachine}. The shell numbers requests and waits. */
public sealed interface WatchdogEvent {

  record ViewChanged(View view) implements WatchdogEvent {}

  record MessageDelivered(NodeName sender, WatchdogMessage message) implements WatchdogEvent {}

  /** The supervisor asks whether it may feed. */
  record LeaseAsked(long number) implements WatchdogEvent {}

  /** The fencing protocol has ordered a peer to fence this node by its watchdog. */
  record OrderSeen(NodeName executor) implements WatchdogEvent {}

  /** This node is alone and has to fence itself. */
  record SelfFenced() implements WatchdogEvent {}

  /** The fencing protocol has ordered this node to fence the target by its watchdog. */
  record WaitOrdered(long number, NodeName target, Duration length) implements WatchdogEvent {}

  record TimerFired(long number) implements WatchdogEvent {}

  /** The device's time for the order is over. */
  record LimitReached(long number) implements WatchdogEvent {}
}
