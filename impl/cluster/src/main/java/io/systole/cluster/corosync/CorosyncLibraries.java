package io.systole.cluster.corosync;

/** Helpers that the bindings of all Corosync libraries use. */
final class CorosyncLibraries {

  /** {@code CS_DISPATCH_ALL}: dispatch all pending events, without waiting. */
  static final int DISPATCH_ALL = 2;

  private CorosyncLibraries() {}

  /** Returns the remedy for a missing or old Corosync library, given its Debian package. */
  static String install(String debianPackage) {
    return "install Corosync 3.1 or later with its libraries (Debian: " + debianPackage + ")";
  }
}
