package io.systole.daemons.messaging;

/** Loads the classes that connect roles to Corosync, so that the class archive has them. */
public final class EngineClassArchiveRun {

  private EngineClassArchiveRun() {}

  public static void load() {
    var _ = MultiProcessGroups.class.getNestMembers();
    var _ = CorosyncConnection.class.getNestMembers();
  }
}
