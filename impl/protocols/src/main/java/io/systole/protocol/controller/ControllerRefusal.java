package io.systole.protocol.controller;

import io.systole.kernel.Refusal;

/** Why a controller did not act on an event that none of its machines has refused. */
public enum ControllerRefusal implements Refusal {
  /** This node has left the cluster, or may leave at any moment. */
  LEFT,
  /** Nothing follows from it. */
  NOTHING_TO_DO
}
