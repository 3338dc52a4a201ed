package io.systole.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies the running build and the installed build. Systole's image has a file with a build id,
 * computed from the digests of the image's contents. A process reads the id at startup, so it can
 * later detect that an update has replaced the image.
 */
public final class BuildIds {

  /** The system property that names the image's folder; {@code bin/systoled} sets it. */
  public static final String IMAGE = "systole.home";

  /** The name of the file in the runtime image that contains the build id. */
  public static final String FILE = "build-id";

  /** The build id of a program that runs without an image. */
  public static final String DEVELOPMENT = "development";

  private static final String RUNNING = installed();

  private BuildIds() {}

  /** The folder of the runtime image; empty if this process was not started from an image. */
  public static Optional<Path> image() {
    return Optional.ofNullable(System.getProperty(IMAGE))
        .map(home -> Path.of(home).toAbsolutePath().normalize());
  }

  /** The build id of this process. */
  public static String running() {
    return RUNNING;
  }

  /** The build id that is installed now. After an update, it differs from the running id. */
  public static String installed() {
    Optional<Path> file = image().map(image -> image.resolve(FILE));
    if (file.isEmpty()) {
      return DEVELOPMENT;
    }
    try {
      return Files.readString(file.get()).strip();
    } catch (IOException e) {
      // The id file is unreadable, as during an update. Return an id that no real build has.
      return "unreadable: " + e.getClass().getSimpleName();
    }
  }

  /**
   * Opens all jars of the class path now, so that this process keeps loading classes from its own
   * build after an update has replaced the jars.
   */
  public static void holdFiles() {
    var _ = ClassLoader.getSystemResource("in-no-jar");
  }

  /** Shortens a build id for display, by cutting the hash at its end to eight digits. */
  public static String brief(String build) {
    return build.replaceFirst("(-\\p{XDigit}{8})\\p{XDigit}+$", "$1");
  }
}
