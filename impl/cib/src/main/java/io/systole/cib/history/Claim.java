package io.systole.cib.history;

import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The record that a node may hold a resource.
 *
 * @param resource the id under which the node knows the resource, or {@link #ANY}
 * @param node the node's name in lower case, since histories and plans may spell it differently
 * @param digest the digest of the parameters in use; empty if they are not known
 * @param sender the source of a migration that may still deliver the resource
 */
public record Claim(
    String resource,
    NodeName node,
    Role role,
    String digest,
    Optional<NodeName> sender,
    Arrival arrival) {

  /** Stands for all claims of a remote node, which the DC only learns at the next connection. */
  public static final String ANY = "*";

  /** The highest role in which the node may hold the resource, in ascending order. */
  public enum Role {
    /** The resource has migrated away. Its stop on this node is still due. */
    LEFT,
    STARTED,
    PROMOTED
  }

  /** Whether a fencing of the node ends the claim. */
  public enum Arrival {
    /** A fencing of the node ends the claim. */
    SETTLED,
    /** A migration may have delivered the resource after a fencing had reset the node. */
    LATE,
    /** The claim was {@code LATE}, and this DC has since requested another fencing. */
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
