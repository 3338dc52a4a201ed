package io.systole.simulation;

import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FencingAction;

/** The switches that fence agents work. */
interface Power {

  /** Turns the outlet off or on by which {@code device} feeds {@code node}, or off and on again. */
  void turn(NodeName node, String device, FencingAction action);

  /** Ends a node as if its cable were pulled. Somebody starts it again later. */
  void crash(SimNode node);

  /** Whether a device gives no answer to orders. */
  boolean isSilent(String device);
}
