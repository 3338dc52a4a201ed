package io.systole.agents;

import java.util.OptionalLong;

/**
 * The target node of a request to a fence device.
 *
 * @param node the node's name in the cluster
 * @param port the device's name for the node: an outlet, a virtual machine, or the node's name
 * @param id the node's number in the cluster, if it has a number
 */
public record FenceTarget(String node, String port, OptionalLong id) {

  /** A target whose node id is not known. */
  public FenceTarget(String node, String port) {
    this(node, port, OptionalLong.empty());
  }

  /** A node that the device calls by the node's own name. */
  public static FenceTarget named(String node) {
    return new FenceTarget(node, node);
  }
}
