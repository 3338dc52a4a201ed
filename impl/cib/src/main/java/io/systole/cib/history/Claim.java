package io.systole.cib.history;

import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The ledger's record that a resource may be active on a node.
 *
 * @param resource the id under which the node knows the resource, or {@link #ANY}
 * @param node the node's name in lower case, since histories and plans may spell it differently
 * @param digest the digest of the parameters in use; empty if they are not known
 * @param sender the source node of a live migration that may still bring the resource to this node
 */
public record Claim(
    String resource,
    NodeName node,
    Role role,
    String digest,
    Optional<NodeName> sender,
    Arrival arrival) {

  /**
   * The resource id in a claim that covers all resources of a remote node. The DC uses it until the
   * next connection to that node shows which resources run there.
   */
  public static final String ANY = "*";

  /** The highest role that the resource may have on the node. The constants are ascending. */
  public enum Role {
    /** The resource has migrated to another node, but still needs a stop on this node. */
    LEFT,
    STARTED,
    PROMOTED
  }

  /**
   * Whether fencing a node proves that the resource is gone from that node. Usually it does. But a
   * live migration may still be running, and deliver the resource after the fenced node has
   * rebooted.
   */
  public enum Arrival {
    /** The normal case: no migration has outlasted a fencing, so one fencing ends the claim. */
    SETTLED,
    /**
     * A migration to the node ended while the node was absent or being fenced. The resource might
     * have arrived after the node's reboot, so only a second fencing ends the claim.
     */
    LATE,
    /** The claim was {@code LATE}, and the current DC has now ordered the second fencing. */
    FENCED_AGAIN
  }

  public Claim {
    node = spelling(node);
    sender = sender.map(Claim::spelling);
  }

  public static Claim of(String resource, NodeName node, Role role, String digest) {
    return new Claim(resource, node, role, digest, Optional.empty(), Arrival.SETTLED);
  }

  /** The node's name as claims store it: in lower case. */
  public static NodeName spelling(NodeName node) {
    String key = NodeName.key(node.value());
    return key.equals(node.value()) ? node : new NodeName(key);
  }

  public Claim in(Role next) {
    return new Claim(resource, node, next, digest, sender, arrival);
  }

  public Claim using(String parameters) {
    return new Claim(resource, node, role, parameters, sender, arrival);
  }

  public Claim delivered(Optional<NodeName> from, Arrival when) {
    return new Claim(resource, node, role, digest, from, when);
  }
}
