package io.systole.daemons.messaging;

/** Loads the classes between the roles and Corosync, for the class archive. */
public final class EngineClassArchiveRun {

  private EngineClassArchiveRun() {}

  public static void load() {
    var _ = MultiProcessGroups.class.getNestMembers();
    var _ = CorosyncConnection.class.getNestMembers();
  }
}
