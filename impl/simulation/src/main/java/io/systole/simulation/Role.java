package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import java.util.Locale;

/** The daemons of a simulated node. The supervisor starts the others in this order. */
public enum Role {
  CIB,
  SCHEDULER,
  EXECUTOR,
  FENCER,
  ATTRIBUTES,
  CONTROLLER,
  SUPERVISOR;

  /** All but the supervisor. */
  static final ImmutableList<Role> SUPERVISED =
      ImmutableList.of(CIB, SCHEDULER, EXECUTOR, FENCER, ATTRIBUTES, CONTROLLER);

  static Role of(String word) {
    return valueOf(word.toUpperCase(Locale.ROOT));
  }

  /** As in {@code systoled ROLE}. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
