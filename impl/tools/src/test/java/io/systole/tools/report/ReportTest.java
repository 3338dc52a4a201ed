package io.systole.tools.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.admin.cib.Redaction;
import io.systole.admin.timeline.TimeSpan;
import io.systole.testing.LoneNode;
import io.systole.testing.cibs.SampleCluster;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Xml;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReportTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "30min, 2026-07-01T11:30:00Z",
    "2h ago, 2026-07-01T10:00:00Z",
    "9:05, 2026-07-01T07:05:00Z",
    "2026-01-02 03:04, 2026-01-02T02:04:00Z",
    "2026-01-02t03:04:05z, 2026-01-02T03:04:05Z",
    "2026-01-02T03:04:05.067Z, 2026-01-02T03:04:05.067Z",
    "9:05:01.5, 2026-07-01T07:05:01.500Z",
    "2026-01-02, 2026-01-01T23:00:00Z"
  })
  void timesAreReadAsPeopleTypeThem(String text, Instant time) throws Exception {
    assertEquals(
        time, TimeSpan.time(text, ZonedDateTime.parse("2026-07-01T14:00+02:00[Europe/Berlin]")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "login with swordfish failed",
        "api_token=tuna",
        "db_pass=tuna",
        "dbPass=tuna",
        "pwd=tuna",
        "cmd=\"mysql --password tuna -e x\"",
        "mysql --password \"a tuna\"",
        "https://ann:tuna@host/",
        "options=\"user=ann,password=tuna\""
      })
  void secretsAreHidden(String line) throws Exception {
    Redaction redaction = new Redaction(_ -> false);
    String shown =
        Xml.write(redaction.of(SampleCluster.cib("parameter passwd=swordfish")))
            + redaction.of(line);
    assertFalse(shown.matches("(?s).*(swordfish|tuna|op-digest).*"), shown);
  }

  @Test
  void wordsThatOnlyContainPassStay() {
    String line = "bypass=on passive=yes --passive mode";
    assertEquals(line, new Redaction(_ -> false).of(line));
  }

  @Test
  void aReportHasTheNewestLinesOfItsTime() throws Exception {
    try (LoneNode node = LoneNode.start(folder)) {
      Instant begin = Instant.parse("2026-01-01T00:00:00.001Z");
      Files.write(
          Files.createDirectories(folder.resolve("log")).resolve("core.log"),
          IntStream.range(0, 9000)
              .mapToObj(i -> begin.plusSeconds(i) + " WARN  cib@n1: line " + i + ".")
              .toList());
      Invocation.Answer answer =
          Invocation.on(
              node,
              "report",
              "-S",
              "--max-size=0.1",
              "--from=2026-01-01T00:00Z",
              "--to=2026-01-01T02:00Z",
              folder + "/r");
      assertEquals(ExitCode.OK, answer.code(), answer::text);
      Path file = folder.resolve("r.tar.bz2");
      try (InputStream in = new BZip2CompressorInputStream(Files.newInputStream(file))) {
        String tar = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(
            List.of("r/n1/cib.xml", "line 7199."),
            Stream.of("r/n1/cib.xml", "line 1.", "line 7199.", "line 7201.")
                .filter(tar::contains)
                .toList());
      }
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
  }
}
