package io.systole.protocol.fencing;

import java.util.Locale;
import java.util.Optional;

/** The actions that fencing can apply to a node. */
public enum FencingAction {
  /** Cut the node's power, or otherwise keep the node from doing harm. */
  OFF,
  /** Allow the node to work again, also called unfencing. */
  ON,
  /** Off, then on if that can be done. The node is safe once it has been off. */
  REBOOT;

  /** The spelling in requests, messages and histories. */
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
