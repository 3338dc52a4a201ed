package io.systole.cluster.corosync;

/** What Corosync's libraries share. */
final class Handles {

  /** {@code CS_DISPATCH_ALL}: everything that has come, without waiting. */
  static final int DISPATCH_ALL = 2;

  private Handles() {}

  /**
   * What to do where a library of Corosync is not there, or too old.
   *
   * @param debianPackage that has it
   */
  static String install(String debianPackage) {
    return "install Corosync 3.1 or later with its libraries (Debian: " + debianPackage + ")";
  }
}
