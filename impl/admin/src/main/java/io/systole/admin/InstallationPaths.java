package io.systole.admin;

import java.nio.file.Files;
import java.nio.file.Path;

/** The paths of the installed Systole image, which holds the programs and agents. */
public final class InstallationPaths {

  private static final String HOME = "systole.home";

  private InstallationPaths() {}

  /**
   * Returns the image's folder, which the launcher passes as a system property.
   *
   * @throws IllegalStateException if this JVM was not started by the image's launcher
   */
  public static Path home() {
    String home = System.getProperty(HOME);
    if (home == null || !Files.isDirectory(Path.of(home))) {
      throw new IllegalStateException(
          "the system property " + HOME + " names no folder: start bin/systole of the image");
    }
    return Path.of(home);
  }

  public static Path systoled() {
    return home().resolve("bin/systoled");
  }
}
