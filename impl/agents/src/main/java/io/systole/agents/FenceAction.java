package io.systole.agents;

import java.util.Optional;

/** The actions of a fence agent, named as in Pacemaker. */
public enum FenceAction {
  OFF("off"),
  ON("on"),
  REBOOT("reboot"),

  /** Asks whether the target node has power: exit code 0 for yes, 2 for no. */
  STATUS("status"),

  /** Checks that the device itself can be reached. */
  MONITOR("monitor"),

  /** Lists the nodes that the device can fence. */
  LIST("list"),
  VALIDATE("validate-all");

  private final String value;

  FenceAction(String value) {
    this.value = value;
  }

  public static Optional<FenceAction> of(String value) {
    for (FenceAction known : values()) {
      if (known.value.equals(value)) {
        return Optional.of(known);
      }
    }
    return Optional.empty();
  }

  /** Whether the action needs a target node. */
  public boolean hasTarget() {
    return switch (this) {
      case OFF, ON, REBOOT, STATUS -> true;
      case MONITOR, LIST, VALIDATE -> false;
    };
  }

  /** The ACTION in {@code pcmk_ACTION_timeout}, where "validate-all" is spelled "validate". */
  String parameterName() {
    return this == VALIDATE ? "validate" : value;
  }

  @Override
  public String toString() {
    return value;
  }
}
