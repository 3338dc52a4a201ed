package io.systole.testing.cibs;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds Pacemaker's test data, which lie in the folder that SYSTOLE_SUITES names. */
public final class Suites {

  private Suites() {}

  /** A file or folder of the data. Skips the test if it is not there. */
  public static Path require(String name) {
    Path path = path(name);
    Assumptions.assumeTrue(
        Files.exists(path), () -> "SKIPPED: there is no " + path + "; see ci/suites");
    return path;
  }

  /** The place of a file or folder of the data. A relative one starts at the checkout's top. */
  public static Path path(String name) {
    Path top = Path.of("").toAbsolutePath();
    while (top.getParent() != null && !Files.isDirectory(top.resolve("impl/testing"))) {
      top = top.getParent();
    }
    return top.resolve(System.getenv().getOrDefault("SYSTOLE_SUITES", "../shared"))
        .resolve(name)
        .normalize();
  }

  public static Element read(Path file) throws IOException, XmlException {
    return Xml.parse(Files.readAllBytes(file), XmlLimits.FILE);
  }

  /** The CIBs of the scheduler's regression suite, by name. */
  public static List<Path> cibs() throws IOException {
    try (Stream<Path> files = Files.list(require("cts-scheduler/xml"))) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
  }
}
