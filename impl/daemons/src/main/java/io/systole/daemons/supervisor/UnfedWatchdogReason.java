package io.systole.daemons.supervisor;

/** Why a supervisor does not feed the watchdog. Spec: {@code WatchdogNode!LookedOutcome}. */
public enum UnfedWatchdogReason {
  FENCED("the cluster fences this node"),
  NO_QUORUM("the node may run resources and has no quorum"),
  NO_SIGN_OF_LIFE("the engine has not returned a message of this node in time"),
  SILENT_ROLE("the node may run resources and a daemon does not answer");

  private final String reason;

  UnfedWatchdogReason(String reason) {
    this.reason = reason;
  }

  String reason() {
    return reason;
  }
}
