package io.systole.protocol.fencing;

/** How the fencer learns which nodes a device can fence ({@code pcmk_host_check}). */
public enum DeviceTargetDiscovery {
  /** The configuration lists the nodes. */
  STATIC_LIST,
  /** The agent is asked for its list of nodes. */
  DYNAMIC_LIST,
  /** The agent is asked for the status of the target. */
  STATUS,
  /** The device is assumed to be able to fence any node. */
  NONE
}
