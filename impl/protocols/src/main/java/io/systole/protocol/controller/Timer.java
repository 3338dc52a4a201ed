package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.LocalDaemon;

/**
 * A timer of the controller. Equal values name the same timer. Starting a timer again replaces it,
 * and a cancelled or replaced timer does not fire.
 *
 * @param subject the node, key or name that distinguishes timers of one kind; otherwise empty
 */
public record Timer(Kind kind, String subject) implements Comparable<Timer> {

  public enum Kind {
    /** How long nodes that start together wait for each other before they elect a DC. */
    DEADTIME,
    /** How long this node waits for votes before it sends its own vote again. */
    VOTES,
    /** How long this node waits for the DC's offer to join before it asks for one. */
    OFFER,
    /** How long the DC waits for join requests. */
    INTEGRATION,
    /** How long the DC waits for the members to confirm that they have joined the round. */
    FINALIZATION,
    /** How long the DC waits after a failed round before it begins the next round. */
    JOIN_RETRY,
    /** How long the DC waits for the result of a fencing. One timer per target. */
    FENCING,
    /** How long the DC waits for an operation's result before it asks the executor. */
    OPERATION,
    /** How long an operation runs before the CIB shows it as pending. */
    PENDING_ENTRY,
    /** How long the DC waits for further events before it asks the scheduler. */
    TRANSITION_DELAY,
    /** How long the DC postpones planning while another node's controller restarts. */
    RETURN_HOLD,
    /** How long a node may be without a controller. One timer per node. */
    RETURN_LIMIT,
    /** How long the DC waits after a failed fencing before it tries again. */
    FENCING_RETRY,
    /**
     * Limits how long a leaving node waits to hand its votes over to another node. Each node also
     * stores on disk who holds the votes. If that write fails, this timer triggers the retry.
     */
    HANDOVER,
    /** How long refused edits wait before they are proposed again. */
    PROPOSAL_RETRY,
    /** How long the DC waits before it asks the scheduler again after an error. */
    SCHEDULE_RETRY,
    /** How long the DC waits before it asks the scheduler again, even if nothing happens. */
    RECHECK,
    /** How long a leaving node waits for its resources to stop. */
    SHUTDOWN_ESCALATION,
    /** How long the DC waits before it retries the failed start of a fence device. */
    DEVICE_RETRY,
    /** How long a daemon of this node may be disconnected or silent. One timer per daemon. */
    DAEMON_LIMIT,
    /** How long the DC waits for the replicas to synchronize before it calls an election. */
    SYNCHRONISATION,
    /** How long an election waits for a member's vote. */
    SILENCE,
    /** A last, short wait for a member's overdue election vote, before the member is fenced. */
    LAST_CALL,
    /**
     * How long configuration changes wait for a node's failed disk to recover. They wait only if
     * too few other nodes can store them.
     */
    DISK_GRACE,
    /** How long a busy node collects results of operations, to write them in one CIB change. */
    GATHERING
  }

  public static Timer of(Kind kind) {
    return new Timer(kind, "");
  }

  static Timer of(Kind kind, NodeName node) {
    return new Timer(kind, node.value());
  }

  static Timer of(Kind kind, TransitionKey key) {
    return new Timer(kind, key.toString());
  }

  static Timer of(LocalDaemon daemon) {
    return new Timer(Kind.DAEMON_LIMIT, daemon.name());
  }

  NodeName node() {
    return new NodeName(subject);
  }

  TransitionKey key() {
    return TransitionKey.parse(subject).orElseThrow();
  }

  LocalDaemon daemon() {
    return LocalDaemon.valueOf(subject);
  }

  @Override
  public int compareTo(Timer other) {
    int byKind = kind.compareTo(other.kind);
    return byKind != 0 ? byKind : subject.compareTo(other.subject);
  }

  @Override
  public String toString() {
    return subject.isEmpty() ? kind.name() : kind + "/" + subject;
  }
}
