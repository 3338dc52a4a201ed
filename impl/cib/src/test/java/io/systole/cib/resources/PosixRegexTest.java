package io.systole.cib.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PosixRegexTest {

  /** Each would try the name in more ways than a year has seconds. */
  @ParameterizedTest
  @ValueSource(strings = {"(a+)+b$", "(a|a)*b$", "((a*)*)*b$", "(.*.*.*.*.*.*.*)*x$"})
  void aSearchEnds(String pattern) {
    PosixRegex compiled = PosixRegex.compile(pattern).orElseThrow();
    assertTimeoutPreemptively(
        Duration.ofMinutes(5), () -> assertTrue(compiled.find("a".repeat(253)).isEmpty()));
  }

  @Test
  void whatIsTooLargeIsNoPattern() {
    assertFalse(PosixRegex.compile("a".repeat(PosixRegex.MAX_LENGTH + 1)).isPresent());
    assertFalse(PosixRegex.compile("(".repeat(33) + "a" + ")".repeat(33)).isPresent());
    assertTrue(PosixRegex.compile("(".repeat(32) + "a" + ")".repeat(32)).isPresent());
  }

  @Test
  void groupsAreTold() {
    var found = PosixRegex.compile("^(.*)-([[:digit:]]+)$").orElseThrow().find("web-12");
    assertEquals("web", found.orElseThrow().group(1));
    assertEquals("12", found.orElseThrow().group(2));
  }
}
