package io.systole.scheduler.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import io.systole.cib.graph.TransitionKey;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultChronologyTest {

  /** A result is COORDINATOR EPOCH TRANSITION DATE; the epoch {@code -} is a key without one. */
  @ParameterizedTest
  @CsvSource({
    "a 5 8 100, a 5 7 900, true",
    "a 5 7 900, a 5 8 100, false",
    "a 5 7 900, a 5 7 100, false",
    "b 16 1 100, a 15 7 900, true",
    "a 15 7 900, b 16 1 100, false",
    "b 5 8 900, a 5 7 100, false",
    "simulated - -1 100, a 5 7 900, true",
    "a 5 7 900, simulated - -1 100, false",
    "executor - 0 900, a 5 7 100, false",
    "a - 8 100, a - 7 900, true",
    "a - 7 900, a - 8 100, false",
    "b - 1 900, a - 7 100, true",
    "b - 9 100, a - 7 900, false",
    "b - 1 900, a 5 7 100, true"
  })
  void theSequenceOfTheOrdersDecidesWhereItIsKnown(String entry, String since, boolean follows) {
    assertEquals(follows, ResultChronology.follows(result("x", entry), result("y", since)));
  }

  private static HistoryEntry result(String id, String text) {
    List<String> words = Splitter.on(' ').splitToList(text);
    String uuid =
        words.get(1).equals("-")
            ? words.get(0)
            : TransitionKey.uuid(words.get(0), Long.parseLong(words.get(1)));
    return HistoryEntry.of(
        Element.of("lrm_rsc_op", "id", id, "call-id", "1", "last-rc-change", words.get(3))
            .with("transition-key", "1:" + words.get(2) + ":0:" + uuid));
  }
}
