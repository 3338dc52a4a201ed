package io.systole.protocol.watchdog;

import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.time.Duration;

/**
 * The events of {@link WatchdogMachine}. A {@code number} comes from the shell. It identifies a
 * request of the supervisor, or one wait for a node's watchdog to reset that node.
 */
public sealed interface WatchdogEvent {

  record ViewChanged(View view) implements WatchdogEvent {}

  record MessageDelivered(NodeName sender, WatchdogMessage message) implements WatchdogEvent {}

  /** The supervisor asks for permission to feed the watchdog. */
  record LeaseAsked(long number) implements WatchdogEvent {}

  /** The named peer has been ordered to fence this node, using this node's watchdog. */
  record OrderSeen(NodeName executor) implements WatchdogEvent {}

  /** This node is alone and has to fence itself. */
  record SelfFenced() implements WatchdogEvent {}

  /** The fencing protocol has asked this node to fence the target by the target's watchdog. */
  record WaitOrdered(long number, NodeName target, Duration length) implements WatchdogEvent {}

  record TimerFired(long number) implements WatchdogEvent {}

  /** This fencer's wait for a target's reset has exceeded the timeout of the fence device. */
  record LimitReached(long number) implements WatchdogEvent {}
}
