package io.systole.protocol.fencing;

/**
 * Whether a device restores a node's access to storage or network when the node joins, and which
 * node has to run the device.
 *
 * <p>Source: the attributes {@code automatic} and {@code on_target} of the action {@code on} in the
 * metadata of fence agents, and the meta attribute {@code provides} of a device.
 */
public enum Unfencing {
  /** The device does no unfencing. A power switch is an example. */
  NONE,
  /** The device unfences only on request, not at a join, and the target itself must run it. */
  OPTIONAL_BY_TARGET,
  /** Any node that reaches the device can unfence the target. */
  BY_ANY_NODE,
  /** The unfencing has to run on the target, for example to register the target's key on a disk. */
  BY_TARGET,
  /** The agent's metadata is not known yet. */
  UNKNOWN;

  boolean needsTarget() {
    return this == BY_TARGET || this == OPTIONAL_BY_TARGET;
  }
}
