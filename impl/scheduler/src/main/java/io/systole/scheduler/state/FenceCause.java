package io.systole.scheduler.state;

/** The causes for which a node is fenced. The texts are Pacemaker's, since scripts compare them. */
public enum FenceCause {
  NO_QUORUM("cluster does not have quorum"),
  UNEXPECTEDLY_DOWN("peer is unexpectedly down"),
  UNSEEN("peer has not been seen by the cluster"),
  BANNED("peer failed Pacemaker membership criteria"),
  REQUESTED("fencing was requested"),
  JOIN_TIMEOUT("peer pending timed out on joining the process group"),
  LEFT("peer is no longer part of the cluster"),
  CONTROLLER_LOST("peer process is no longer available"),
  UNKNOWN_STATE("peer was in an unknown state"),
  TICKET_LOST("deadman ticket was lost"),
  RESOURCE_MAY_RUN("%s is thought to be active there"),
  RESOURCE_ON_LOST_REMOTE(
      "%s is active there (fencing will be revoked if remote connection can be re-established"
          + " elsewhere)"),
  RESOURCE_FAILED("%s failed there"),
  CONNECTION_FAILED("remote connection is unrecoverable"),
  UNREACHABLE_FOR_PROBES("the connection is unrecoverable"),
  UNREACHABLE_WITH_RESOURCES("resources are active but connection is unrecoverable"),
  UNREACHABLE_AND_UNKNOWN("resources are in unknown state and connection is unrecoverable");

  private final String text;

  FenceCause(String text) {
    this.text = text;
  }

  String text(String resource) {
    return text.replace("%s", resource);
  }
}
