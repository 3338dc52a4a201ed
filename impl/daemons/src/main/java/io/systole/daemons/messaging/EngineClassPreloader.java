package io.systole.daemons.messaging;

/** Loads the classes that connect roles to Corosync, so that the class archive has them. */
public final class EngineClassPreloader {

  private EngineClassPreloader() {}

  public static void load() {
    var _ = SharedProcessGroups.class.getNestMembers();
    var _ = CorosyncConnection.class.getNestMembers();
  }
}
