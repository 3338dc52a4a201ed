package io.systole.testing;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The inputs of laws. {@code -Dsystole.laws=all} takes all of them, and the default is a sample.
 */
public final class Laws {
  private static final int DRAWN = 200;
  private static final int SAMPLE = 6;

  private Laws() {}

  public static boolean inFull() {
    return System.getProperty("systole.laws", "").equals("all");
  }

  /** Seeds of drawn CIBs, and files of the scheduler's suite. */
  public static Stream<String> cibs() throws IOException {
    return Stream.concat(
        IntStream.range(0, inFull() ? DRAWN : SAMPLE).mapToObj(seed -> "seed " + seed),
        inFull()
            ? Suites.cibs().stream().map(Path::toString)
            : Stream.of(
                "cts-scheduler/xml/bundle-order-partial-start.xml",
                "cts-scheduler/xml/group1.xml"));
  }

  /** One of {@link #cibs}. Skips the test if it belongs to a missing suite. */
  public static Element cib(String name) throws IOException, XmlException {
    return name.startsWith("seed ")
        ? TroubledCib.drawn(Long.parseLong(name.substring(5)))
        : Xml.parse(Files.readAllBytes(Suites.require(name)), XmlLimits.FILE);
  }
}
