package io.systole.daemons.messaging;

/** Loads what stands between the roles and Corosync, for an archive of classes. */
public final class EngineTraining {

  private EngineTraining() {}

  public static void load() {
    var _ = SharedGroups.class.getNestMembers();
    var _ = CorosyncConnection.class.getNestMembers();
  }
}
