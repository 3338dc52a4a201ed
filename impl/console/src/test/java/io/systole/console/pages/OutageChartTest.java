package io.systole.console.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.incidents.Incident;
import io.systole.admin.timeline.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The strips have an axis, and claim nothing for the time before the records. */
class OutageChartTest {
  private static final Instant NOW = Instant.parse("2030-03-31T12:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | 0 | 11:00 UTC 11:15 UTC 11:30 UTC 11:45 UTC now
          24 | 402 | 12:00 UTC 18:00 UTC 00:00 UTC 06:00 UTC now
          168 | 417 | 24 Mar 25 Mar 26 Mar 27 Mar 28 Mar 29 Mar 30 Mar now
          720 | 419 | 1 Mar 7 Mar 13 Mar 19 Mar 25 Mar now
          """)
  void aClusterOfOneHourFillsOneHour(long hours, int begin, String axis) {
    Incident.Outage outage =
        new Incident.Outage(
            "web",
            NOW,
            0,
            Incident.State.RESTORED,
            OptionalLong.of(1),
            OptionalLong.empty(),
            false,
            ImmutableList.of());
    String card =
        new OutageChart(
                new TimeSpan(NOW.minus(Duration.ofHours(hours)), NOW), NOW.minusSeconds(3600))
            .card(List.of("web"), List.of(outage))
            .toString();

    assertTrue(
        card.contains("tone-neutral\" x=\"" + begin + "\" width=\"" + (420 - begin) + "\""), card);
    assertTrue(card.contains("tone-down\" x=\"419\" width=\"1\""), card);
    assertEquals(hours > 1, card.contains("The records begin"));
    assertEquals(axis, card.replaceFirst(".*\"axis\">", "").replaceAll("(<[^>]*>)+", " ").strip());
  }
}
