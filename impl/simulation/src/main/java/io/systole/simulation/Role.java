package io.systole.simulation;

import java.util.Locale;

/** The daemons of a simulated node, in the order in which they are started. */
public enum Role {
  CIB,
  SCHEDULER,
  EXECUTOR,
  FENCER,
  ATTRIBUTES,
  CONTROLLER;

  /** As in {@code systoled ROLE}. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
