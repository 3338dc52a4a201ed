package io.systole.daemons.controller;

import io.systole.kernel.StepCause;
import io.systole.protocol.controller.ControllerEvent;

/** Receives the controller's events, on its event loop. */
@FunctionalInterface
interface ControllerEventListener {

  void handle(ControllerEvent event, StepCause cause);

  default void from(String role, ControllerEvent event) {
    handle(event, new StepCause.Local(role));
  }
}
