package io.systole.coordination;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The condition of the store, as one replica sees it.
 *
 * @param waiting why this replica answers no requests; empty while it serves
 * @param leader the node that numbers the log entries; empty while this replica waits
 * @param members the nodes whose replicas count for a majority; none until a term records them
 * @param changing whether the last change of the members is unfinished
 * @param replicas the replicas of all nodes that are up, including this node, sorted by name
 * @param warnings sentences about faults that do not stop the store, each with its remedy
 */
public record StoreHealth(
    Optional<Waiting> waiting,
    Optional<NodeName> leader,
    ImmutableSortedSet<NodeName> members,
    boolean changing,
    ImmutableList<Replica> replicas,
    ImmutableList<String> warnings) {
  public enum Reason {
    /** The replicas are forming a term. That takes a moment. */
    STARTING,
    /** The replica fetches the changes that it has missed. */
    CATCHING_UP,
    NO_QUORUM,
    /** A replica that the store needs is in the group and does not answer. */
    NEEDS_PEER,
    /** The reachable copies may lack writes. More replicas must start, or a consent be given. */
    NEEDS_CONSENT,
    /** The replica has left the group, usually because of its disk. */
    OUT
  }

  /** The reason for a wait. {@code text} explains it to the administrator, with the remedy. */
  public record Waiting(Reason reason, String text) {
    /** Whether the replica is unlikely to serve soon, because it is not merely starting up. */
    public boolean isLasting() {
      return reason != Reason.STARTING && reason != Reason.CATCHING_UP;
    }
  }

  /** How a replica takes part in the store. */
  public enum Standing {
    /** The replica is a member of the current term. */
    IN,
    /** The replica answers, but is in no term: it waits or catches up. */
    OUT,
    /** The replica's process is in the group, but does not answer. */
    SILENT,
    /** The node is up, but its store process has not joined the group of the replicas. */
    ABSENT
  }

  /**
   * The last report of one replica. The numbers are 0 if the replica has reported nothing.
   *
   * @param index the index of the replica's last log entry
   * @param lag the number of log entries by which the replica is behind the newest copy
   * @param bytes the size of the replica's keys and leases
   */
  public record Replica(
      NodeName node,
      Standing standing,
      long term,
      long index,
      long revision,
      long lag,
      long bytes) {}

  public boolean serving() {
    return waiting.isEmpty();
  }
}
