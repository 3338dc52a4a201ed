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
   * In place of a resource id: a remote node may hold any resource. The DC learns which ones it
   * holds only at the next connection to that node.
   */
  public static final String ANY = "*";

  /** The highest role that the resource may have on the node. The constants are ascending. */
  public enum Role {
    /** The resource has migrated away. Its stop on this node is still due. */
    LEFT,
    STARTED,
    PROMOTED
  }

  /** Whether a migration may have arrived after the node's fencing, so the claim must stay. */
  public enum Arrival {
    /** The usual case: a fencing of the node ends the claim. */
    SETTLED,
    /** A migration may have arrived after a fencing reset the node, so the claim remains. */
    LATE,
    /** The claim was {@code LATE}, and this DC has since requested another fencing of the node. */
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
