package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryEditsTest {

  /** Otherwise a resource that is still down would count as running for ever. */
  @ParameterizedTest
  @CsvSource({
    "db_monitor_10000, 5, db_last_failure_0 db_monitor_10000",
    "db_monitor_10000, 3, db_last_failure_0 db_monitor_10000",
    "db_monitor_10000, 8, db_last_failure_0",
    "db_start_0, 3, db_last_failure_0"
  })
  void aMonitorThatHasNotBeenOrderedSinceItsFailureIsForgottenWithIt(
      String failed, int monitorCall, String forgotten) {
    List<Element> entries =
        List.of(
            entry("db_last_failure_0", failed, 5),
            entry("db_last_0", "db_start_0", 2),
            entry("db_monitor_10000", "db_monitor_10000", monitorCall),
            entry("db_monitor_60000", "db_monitor_60000", 4));
    List<String> gone =
        entries.stream()
            .filter(HistoryEdits.goesWithFailure("db", entries))
            .map(Element::id)
            .toList();
    assertEquals(forgotten, String.join(" ", gone));
  }

  private static Element entry(String id, String key, int call) {
    return Element.of(
        "lrm_rsc_op", "id", id, "operation_key", key, "call-id", Integer.toString(call));
  }
}
