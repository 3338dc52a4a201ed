package io.systole.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Finds Pacemaker's test data, which lie in the folder that SYSTOLE_SUITES names. */
public final class Suites {

  private Suites() {}

  /** A file or folder of the data. Skips the test if it is not there. */
  public static Path require(String name) {
    Path path =
        Path.of("../..")
            .toAbsolutePath()
            .resolve(System.getenv().getOrDefault("SYSTOLE_SUITES", "../shared"))
            .resolve(name)
            .normalize();
    Assumptions.assumeTrue(
        Files.exists(path), () -> "SKIPPED: there is no " + path + "; see ci/suites");
    return path;
  }
}
