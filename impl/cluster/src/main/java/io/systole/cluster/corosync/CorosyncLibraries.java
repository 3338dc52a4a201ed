package io.systole.cluster.corosync;

/** Helpers that the bindings of all Corosync libraries use. */
final class CorosyncLibraries {

  /** {@code CS_DISPATCH_ALL}: dispatch all pending events, without waiting. */
  static final int DISPATCH_ALL = 2;

  private CorosyncLibraries() {}

  /**
   * Returns the remedy for a Corosync library that is missing or too old.
   *
   * @param debianPackage the Debian package that contains the library
   */
  static String install(String debianPackage) {
    return "install Corosync 3.1 or later with its libraries (Debian: " + debianPackage + ")";
  }
}
