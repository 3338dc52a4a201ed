package io.systole.cib.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.values.IsoDuration;
import io.systole.xml.Element;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatesTest {

  @ParameterizedTest
  @CsvSource({
    "1970-01-02, 86400",
    "1970-002, 86400",
    "1970-01-01 00:00:10 +00:00, 10",
    "1970-01-01T01:00:00+01:00, 0",
    "1970-W01-1, -259200",
    "epoch:5, 5",
    "epoch, 0",
    "1970-1-2, 86400",
    "19700102T010203 +01:00, 86523",
    "1970-01-01 1:2:3.5Z, 3723",
    "1970-01-01 24:00Z, 86400",
    "1970-01-02 00 -0030, 88200",
    "1970-01-02 00:00:00+20:00, 14400",
    "T01:00Z, 3600",
    "02:00, 7200",
    "2009-W53-7, 1262476800",
  })
  void readsIso8601(String text, long seconds) {
    assertEquals(OptionalLong.of(seconds), Dates.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tomorrow",
        "epochal",
        "2020-02-30",
        "2021-366",
        "2021-W53-1",
        "2021-W01-8",
        "0000-10-01",
        "2020-01-01 24:00:01",
        "2020-01-01 12:60",
        "2020-01-01 12:00:60",
        "2020-01-01 12:00 +24:01",
        "2020-01-01 12:00 +01:60",
        "2020-01-01T",
        "2020-01-01 noon"
      })
  void refusesWhatIsNoDate(String text) {
    assertEquals(OptionalLong.empty(), Dates.parse(text));
  }

  @Test
  void aTimeAloneIsOnTheDayOfTheQuestion() {
    assertEquals(OptionalLong.of(86400 + 3600), Dates.parse("T01:00Z", 86400 + 7, ZoneOffset.UTC));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 999999999, 0",
    "999999999999999999, 1, 0",
    "0, 0, 99999999999999999999",
  })
  void whatIsBeyondAllCalendarsIsFarAway(long start, String years, String hours) {
    Element duration = Element.of("duration", "years", years, "hours", hours);
    assertTrue(Dates.plus(start, duration, ZoneOffset.UTC) > 4_000_000_000L);
  }

  @Test
  void aDurationThatIsNoNumberCountsAsNone() {
    assertEquals(7, Dates.plus(7, Element.of("duration", "hours", "many"), ZoneOffset.UTC));
  }

  @ParameterizedTest
  @CsvSource({
    "PT1H, 3600",
    "P1D, 86400",
    "P1W, 604800",
    "PT1M30S, 90",
    "PT30S1H, 3630",
    "P1M, 2592000"
  })
  void readsSpans(String text, long seconds) {
    assertEquals(OptionalLong.of(seconds), IsoDuration.parseSeconds(text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "P", "PT", "P1", "P1Z", "P1YM", "1D", "P1D2", "P-1D"})
  void refusesWhatIsNoSpan(String text) {
    assertEquals(OptionalLong.empty(), IsoDuration.parseSeconds(text));
  }

  @ParameterizedTest
  @CsvSource({
    "2020-01-01/2020-02-01, 1577836800, 1580515200",
    "2020-01-31/P1M, 1580428800, 1582934400",
    "P1D/2020-01-02 01:00 +01:00, 1577836800, 1577923200",
    "PT5S, 10, 15",
  })
  void readsIntervals(String text, long start, long end) {
    IsoInterval interval = IsoInterval.read(text, IsoDateTime.ofEpochSecond(10, 0)).orElseThrow();
    assertEquals(start, interval.start().epochSeconds());
    assertEquals(end, interval.end().epochSeconds());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "/", "2020-01-01", "2020-01-01/", "/P1D", "P1D/P1D", "P9999Y/2020-01-01"})
  void refusesWhatIsNoInterval(String text) {
    assertEquals(Optional.empty(), IsoInterval.read(text, IsoDateTime.ofEpochSecond(10, 0)));
  }

  @Test
  void aRangeMayBeOpenAtItsStart() {
    Element untilNine = Element.of("date_spec", "hours", "-9");
    assertTrue(Dates.isIn(9 * 3600, untilNine, ZoneOffset.UTC));
    assertFalse(Dates.isIn(10 * 3600, untilNine, ZoneOffset.UTC));
  }
}
