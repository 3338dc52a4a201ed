package io.systole.protocol.planning;

/** The changes of the CIB that need a new plan, and how far each one invalidates the last plan. */
public enum CibChangeKind {
  REMOTE_CONNECTION,
  CONFIGURATION,
  TICKET,
  ATTRIBUTES,
  /** Node attributes have changed on a remote node that is disconnected or disconnecting. */
  ATTRIBUTES_OF_DISCONNECTED_NODE,
  HISTORY_REMOVAL;

  NeedForNewPlan.Level level() {
    return switch (this) {
      case REMOTE_CONNECTION, TICKET, HISTORY_REMOVAL -> NeedForNewPlan.Level.REFUTED;
      case CONFIGURATION, ATTRIBUTES -> NeedForNewPlan.Level.OUTDATED;
      // Let the running plan finish. A new plan would first reconnect the disconnected node, and
      // the remaining resource actions would have to wait for that.
      case ATTRIBUTES_OF_DISCONNECTED_NODE -> NeedForNewPlan.Level.INCOMPLETE;
    };
  }

  String reason(String node) {
    return switch (this) {
      case REMOTE_CONNECTION -> "a remote node has connected";
      case CONFIGURATION -> "the configuration was changed";
      case TICKET -> "a ticket was changed";
      case ATTRIBUTES, ATTRIBUTES_OF_DISCONNECTED_NODE ->
          "the attributes of " + node + " were changed";
      case HISTORY_REMOVAL -> "history of " + node + " was removed";
    };
  }
}
