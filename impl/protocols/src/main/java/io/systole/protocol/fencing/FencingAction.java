package io.systole.protocol.fencing;

import java.util.Locale;
import java.util.Optional;

/** The actions that fencing can apply to a node. */
public enum FencingAction {
  /** Cut the node's power, or otherwise keep the node from doing harm. */
  OFF,
  /** Allow the node to work again, also called unfencing. */
  ON,
  /** Turn the node off, then on again if possible. The fencing succeeds once the node was off. */
  REBOOT;

  /** The action's name in requests, messages and histories, such as {@code reboot}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<FencingAction> ofWord(String word) {
    for (FencingAction action : values()) {
      if (action.word().equals(word)) {
        return Optional.of(action);
      }
    }
    return Optional.empty();
  }

  /**
   * Whether the target may run this action on itself. A node may not turn itself off, because it
   * could not report the success.
   */
  public boolean byTargetItself() {
    return this == ON;
  }
}
