package io.systole.posix;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Points zstd-jni to its native library in Systole's runtime image. Otherwise zstd-jni copies the
 * library to {@code /tmp}, which may be read-only or mounted noexec.
 */
public final class ZstdLibrary {

  private static final String PROPERTY = "ZstdNativePath";

  private ZstdLibrary() {}

  /** Sets the library's path in a runtime image. Call this before the first use of zstd-jni. */
  public static void locate() {
    String home = System.getProperty("systole.home");
    if (home == null || System.getProperty(PROPERTY) != null) {
      return;
    }
    Path folder = Path.of(home, "lib", "zstd", "linux", System.getProperty("os.arch"));
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> libraries = Files.newDirectoryStream(folder)) {
      libraries.forEach(
          library -> System.setProperty(PROPERTY, library.toAbsolutePath().toString()));
    } catch (IOException e) {
      throw new UncheckedIOException(folder + " can't be read", e);
    }
  }
}
