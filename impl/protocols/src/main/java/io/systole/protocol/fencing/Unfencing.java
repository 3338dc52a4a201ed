package io.systole.protocol.fencing;

/**
 * Whether a device restores a node's access to storage or network when the node joins, and which
 * node has to run the device.
 *
 * <p>Source: the attributes {@code automatic} and {@code on_target} of the action {@code on} in the
 * metadata of fence agents, and the meta attribute {@code provides} of a device.
 */
public enum Unfencing {
  /** The device switches power, so a joining node needs no unfencing. */
  NONE,
  /** The device need not unfence a joining node. If {@code on} is run, the target must run it. */
  OPTIONAL_BY_TARGET,
  /** Any node that reaches the device can unfence the target. */
  BY_ANY_NODE,
  /** Only the target can unfence itself, for example by registering its own key. */
  BY_TARGET,
  /** The agent's metadata is not known yet. */
  UNKNOWN;

  boolean needsTarget() {
    return this == BY_TARGET || this == OPTIONAL_BY_TARGET;
  }
}
