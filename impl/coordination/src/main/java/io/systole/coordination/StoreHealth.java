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
 * @param members the voters; empty until the first store term has chosen them
 * @param changing whether the last change of the voters is unfinished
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
    /** The replicas are agreeing on a store term. That takes a moment. */
    STARTING,
    /** The replica fetches the changes that it has missed. */
    CATCHING_UP,
    NO_QUORUM,
    /** The store needs a replica that is still a member, but has stopped sending heartbeats. */
    NEEDS_PEER,
    /** The reachable copies may lack writes. More replicas must start, or a consent be given. */
    NEEDS_CONSENT,
    /** This replica has left the group of the replicas, usually because of its disk. */
    OUT
  }

  /** Why a replica does not serve. {@code text} explains it, with the remedy. */
  public record Waiting(Reason reason, String text) {
    /** Whether the replica is unlikely to serve soon. Starting and catching up end soon. */
    public boolean isLasting() {
      return reason != Reason.STARTING && reason != Reason.CATCHING_UP;
    }
  }

  /** How a replica takes part in the store. */
  public enum Standing {
    /** The replica takes part in the current store term. */
    IN,
    /** The replica answers, but is in no store term: it waits or catches up. */
    OUT,
    /** The replica's process has joined the group of the replicas, but does not answer. */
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
