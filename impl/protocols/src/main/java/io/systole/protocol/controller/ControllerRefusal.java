package io.systole.protocol.controller;

import io.systole.kernel.Refusal;

/** The controller's own reasons to ignore an event. Each of its machines has further ones. */
public enum ControllerRefusal implements Refusal {
  /** This node has left the cluster, or has permission to leave and so ignores all events. */
  LEFT,
  /** The event changes no state and has no effect. */
  NOTHING_TO_DO
}
