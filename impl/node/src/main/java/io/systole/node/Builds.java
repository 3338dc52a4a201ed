package io.systole.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies the running build and the installed build. The image has a file with an id computed
 * from the digests of its contents. A process reads it at startup, so it can later detect that the
 * image was replaced.
 */
public final class Builds {

  /** The system property that names the image's folder; {@code bin/systoled} sets it. */
  public static final String IMAGE = "systole.home";

  /** The name of the image's file that has the build id. */
  public static final String FILE = "build-id";

  /** The build id of a program that runs without an image. */
  public static final String DEVELOPMENT = "development";

  /** The build id that was installed when this process started. */
  private static final String RUNNING = installed();

  private Builds() {}

  /** The image's folder; empty when classes run that are not in an image. */
  public static Optional<Path> image() {
    return Optional.ofNullable(System.getProperty(IMAGE))
        .map(home -> Path.of(home).toAbsolutePath().normalize());
  }

  /** The build that this process runs. */
  public static String running() {
    return RUNNING;
  }

  /** The build that a process started now would run. */
  public static String installed() {
    Optional<Path> file = image().map(image -> image.resolve(FILE));
    if (file.isEmpty()) {
      return DEVELOPMENT;
    }
    try {
      return Files.readString(file.get()).strip();
    } catch (IOException e) {
      // Return an id that no running process has, so that an incomplete image never matches one.
      return "unreadable: " + e.getClass().getSimpleName();
    }
  }

  /**
   * Opens all jars of the class path now. If an update replaces them, classes that are loaded later
   * then still come from the running build.
   */
  public static void holdFiles() {
    var _ = ClassLoader.getSystemResource("in-no-jar");
  }

  /** Shortens a build id for display. The first digits of its digest identify it. */
  public static String brief(String build) {
    return build.replaceFirst("(-\\p{XDigit}{8})\\p{XDigit}+$", "$1");
  }
}
