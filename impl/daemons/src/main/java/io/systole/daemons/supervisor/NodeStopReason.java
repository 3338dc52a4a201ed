package io.systole.daemons.supervisor;

/** Why a node's roles are stopped. */
public enum NodeStopReason {
  /** The administrator has asked for the stop. */
  STOP,
  /** Another build was installed. All roles stop, since two builds must not run together. */
  NEW_BUILD,
  /** The roles keep failing, so the node gives up and other nodes take over its resources. */
  GIVE_UP,
  /** A role can't work as it is configured, and starting it again would not change that. */
  MISCONFIGURED,
  /** The cluster believes that it has fenced this node, so everything here must stop. */
  FENCED
}
