package io.systole.protocol.watchdog;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;

/** The events of {@link WatchdogMachine}. The shell numbers requests and waits. */
public sealed interface WatchdogEvent {

  record ViewChanged(View view) implements WatchdogEvent {}

  record MessageDelivered(NodeName sender, WatchdogMessage message) implements WatchdogEvent {}

  /** The supervisor asks whether it may feed the watchdog. */
  record LeaseAsked(long number) implements WatchdogEvent {}

  /** The fencing protocol has asked a peer to fence this node by this node's watchdog. */
  record OrderSeen(NodeName executor) implements WatchdogEvent {}

  /** This node is alone and has to fence itself. */
  record SelfFenced() implements WatchdogEvent {}

  /** The fencing protocol has asked this node to fence the target by the target's watchdog. */
  record WaitOrdered(long number, NodeName target, Duration length) implements WatchdogEvent {}

  record TimerFired(long number) implements WatchdogEvent {}

  /** The fence device's timeout for the wait has expired. */
  record LimitReached(long number) implements WatchdogEvent {}
}
