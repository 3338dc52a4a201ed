package io.systole.scheduler.state;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where in a history the present time of activity begins. */
class HistorySinceLastStartTest {

  @ParameterizedTest
  @CsvSource({
    "monitor=7, -1, -1, 0",
    "monitor=7 start=0 monitor/10000=0, 1, -1, 1",
    "start=0 stop=0, 0, 1, 0",
    "promote=0 monitor/10000=8, 0, -1, 1",
    "monitor=7 demote=0, 1, -1, 0",
    "monitor=7 monitor/10000=0 monitor/5000=0, 1, -1, 2",
    "monitor=7 monitor/10000=8, 1, -1, 1",
    "monitor=0 stop=0 monitor/10000=0, 2, 1, 1",
    "start=0 monitor/10000=0 stop=0, 0, 2, 0",
    "monitor/10000=0 stop=0 start=0, 2, 1, 0",
  })
  void itBeginsWithAStartOrWhatImpliesOne(String history, int start, int stop, int recurring) {
    ClusterState cluster =
        nodes("n").resources(primitive("a")).ran("n", "a", history).to(Plans::explained).cluster();
    HistorySinceLastStart span =
        cluster
            .resources()
            .getFirst()
            .status()
            .histories()
            .values()
            .iterator()
            .next()
            .recorded()
            .span();

    assertEquals(start, span.start());
    assertEquals(stop, span.stop());
    assertEquals(recurring, span.recurring().size());
  }
}
