package io.systole.protocol.fencing;

/**
 * Whether a device lets a node use its storage or network again when the node has joined, and who
 * has to ask it.
 *
 * <p>Source: the attributes {@code automatic} and {@code on_target} of the action {@code on} in the
 * metadata of fence agents, and the meta attribute {@code provides} of a device.
 */
public enum Unfencing {
  /** The device switches power, which no joining node waits for. */
  NONE,
  /** No joining node waits for it, but only the node itself can ask for {@code on}. */
  OPTIONAL_BY_TARGET,
  /** Any node that reaches the device can ask it. */
  BY_ANY_NODE,
  /** Only the node itself can: it registers a key of its own, for example. */
  BY_TARGET,
  /** The agent's metadata is not known yet. */
  UNKNOWN;

  /** Whether {@code on} runs on the target or not at all. */
  boolean needsTarget() {
    return this == BY_TARGET || this == OPTIONAL_BY_TARGET;
  }
}
