package io.systole.protocol.nodes;

/** A daemon on the controller's node that the controller uses. */
public enum LocalDaemon {
  CIB,
  SCHEDULER,
  EXECUTOR,
  FENCER,
  ATTRIBUTES
}
