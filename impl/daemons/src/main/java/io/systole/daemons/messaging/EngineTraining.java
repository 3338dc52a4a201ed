package io.systole.daemons.messaging;

/** Loads the classes between the roles and Corosync, for the class archive. */
public final class EngineTraining {

  private EngineTraining() {}

  public static void load() {
    var _ = SharedGroups.class.getNestMembers();
    var _ = CorosyncConnection.class.getNestMembers();
  }
}
