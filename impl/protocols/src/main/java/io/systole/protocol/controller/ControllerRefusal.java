package io.systole.protocol.controller;

import io.systole.kernel.Refusal;

/** Why a controller did not act on an event that none of its machines has refused. */
public enum ControllerRefusal implements Refusal {
  /** This node has left the cluster, or may leave at any moment. */
  LEFT,
  /** The event changes no state and has no effect. */
  NOTHING_TO_DO
}
