package io.systole.protocol.controller;

import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.Service;

/**
 * A timer of the controller. Equal values name the same timer: to start one again replaces it, and
 * one that was cancelled or replaced does not fire any more.
 *
 * @param subject what it is about, where there can be several of a kind; else empty
 */
public record Timer(Kind kind, String subject) implements Comparable<Timer> {

  /** The purposes of timers. */
  public enum Kind {
    /** How long nodes that start together wait for each other before they elect a DC. */
    DEADTIME,
    /** The wait for votes, after which this node sends its own again. */
    VOTES,
    /** How long to wait for an offer before one announces oneself. */
    OFFER,
    /** How long the DC waits for requests. */
    INTEGRATION,
    /** How long the DC waits for confirmations. */
    FINALIZATION,
    /** How long the DC waits before it begins another round after one that failed. */
    JOIN_RETRY,
    /** How long the fencer may stay silent about a fencing; the subject is the target. */
    FENCING,
    /** How long an operation may take until its executor is asked; the subject is its key. */
    OPERATION,
    /** How long an operation runs until the history shows it; the subject is its key. */
    PENDING_ENTRY,
    /** How long the DC waits for further events before it asks the scheduler. */
    TRANSITION_DELAY,
    /** How long the DC holds scheduling back for controllers that are being restarted. */
    RETURN_HOLD,
    /** How long a node may be without a controller; the subject is the node. */
    RETURN_LIMIT,
    /** How long the DC waits after a fencing that failed before it tries again. */
    FENCING_RETRY,
    /** How long a node that leaves waits for its handover, and any other after a failed write. */
    HANDOVER,
    /** How long a changed CIB that was refused waits before it is proposed again. */
    PROPOSAL_RETRY,
    /** How long the DC waits before it asks the scheduler again after an error. */
    SCHEDULE_RETRY,
    /** When the DC asks the scheduler even if nothing happened. */
    RECHECK,
    /** How long a node that leaves waits for its resources to stop. */
    SHUTDOWN_ESCALATION,
    /** How long the DC waits before it has fence devices started again whose start has failed. */
    DEVICE_RETRY,
    /** How long a daemon of this node may be away or silent; the subject is the daemon. */
    DAEMON_LIMIT,
    /** How long the DC waits for the replicas before it calls an election. */
    SYNCHRONISATION,
    /** How long an election waits for a member's vote. */
    SILENCE,
    /** How long votes may still come after that, before the silent member is fenced. */
    LAST_CALL,
    /** How long changes of the configuration wait for a disk that their term needs. */
    DISK_GRACE,
    /** How long the results of a busy node wait for further ones. */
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

  static Timer of(Service daemon) {
    return new Timer(Kind.DAEMON_LIMIT, daemon.name());
  }

  NodeName node() {
    return new NodeName(subject);
  }

  TransitionKey key() {
    return TransitionKey.parse(subject).orElseThrow();
  }

  Service daemon() {
    return Service.valueOf(subject);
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
