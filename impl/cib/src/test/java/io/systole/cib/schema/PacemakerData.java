package io.systole.cib.schema;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates Pacemaker's test data. A test that needs them is skipped if they are missing. */
public final class PacemakerData {

  private PacemakerData() {}

  /** The scheduler's regression suite. */
  public static Path scheduler() {
    return folder("cts-scheduler");
  }

  /** The cases of the upgrade. */
  public static Path upgrades() {
    return folder("cts-schemas");
  }

  public static Element read(Path file) throws IOException, XmlException {
    try (InputStream in = Files.newInputStream(file)) {
      return Xml.parse(in, XmlLimits.FILE);
    }
  }

  private static Path folder(String name) {
    String suites = System.getenv().getOrDefault("SYSTOLE_SUITES", "../shared");
    Path folder = Path.of("..", "..").resolve(suites).resolve(name).toAbsolutePath().normalize();
    assumeTrue(Files.isDirectory(folder), () -> "there is no " + folder + "; see ci/suites");
    return folder;
  }
}
