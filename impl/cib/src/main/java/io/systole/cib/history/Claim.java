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
   * A wildcard for the resource id: a remote node may hold any resource. The DC learns the actual
   * resources only when it next connects to that node.
   */
  public static final String ANY = "*";

  /** The highest role that the resource may have on the node. The constants are ascending. */
  public enum Role {
    /** The resource has migrated away. Its stop on this node is still due. */
    LEFT,
    STARTED,
    PROMOTED
  }

  /** Whether a live migration may have delivered the resource to the node after its fencing. */
  public enum Arrival {
    /** The usual case: the resource cannot arrive later, so fencing the node ends the claim. */
    SETTLED,
    /** A migration may have delivered the resource after the node's fencing. The claim stays. */
    LATE,
    /** The claim outlasted one fencing, and the current DC has asked to fence the node again. */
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
